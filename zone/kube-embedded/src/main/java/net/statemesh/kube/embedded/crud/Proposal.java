// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.request.Body;
import net.statemesh.kube.embedded.request.ResourceCall;
import org.jspecify.annotations.Nullable;

/**
 * A pending operation, as it is presented to admission webhooks.
 *
 * @param before null if there is no old object
 * @param after null for a deletion
 */
public record Proposal(
        ResourceCall call,
        Operation operation,
        @Nullable ObjectNode before,
        @Nullable ObjectNode after,
        boolean dryRun) {

    public enum Operation {
        CREATE,
        UPDATE,
        DELETE,
        CONNECT
    }

    static Proposal write(ResourceCall call, @Nullable ObjectNode before, ObjectNode after) {
        return new Proposal(call, before == null ? Operation.CREATE : Operation.UPDATE, before, after, call.dryRun());
    }

    /**
     * Returns the proposal for a subresource such as exec or eviction, or empty for one that only reads or updates its
     * object.
     */
    static Optional<Proposal> ofSubresource(ResourceCall call) {
        return switch (call.type().plural().equals("bindings")
                ? "binding"
                : call.path().subresource()) {
            case "binding" -> Optional.of(created(call, "v1", "Binding"));
            case "eviction" -> Optional.of(created(call, "policy/v1", "Eviction"));
            case "token" -> Optional.of(created(call, "authentication.k8s.io/v1", "TokenRequest"));
            case "exec" -> Optional.of(connection(call, "PodExecOptions", streams(call)));
            case "attach" -> Optional.of(connection(call, "PodAttachOptions", streams(call)));
            case "portforward" -> Optional.of(connection(call, "PodPortForwardOptions", Json.object()));
            case "proxy" ->
                Optional.of(connection(
                        call,
                        call.type().kind() + "ProxyOptions",
                        Json.object()
                                .put(
                                        "path",
                                        call.http()
                                                .path()
                                                .replaceFirst("^/api/v1(/namespaces/[^/]+)?/[^/]+/[^/]+/proxy", ""))));
            default -> Optional.empty();
        };
    }

    /** Returns the new object, or the old one for a deletion. */
    public ObjectNode subject() {
        return after == null ? Objects.requireNonNull(before) : after;
    }

    public Proposal with(ObjectNode changed) {
        return new Proposal(call, operation, before, changed, dryRun);
    }

    private static Proposal created(ResourceCall call, String apiVersion, String kind) {
        ObjectNode body = Body.object(call.http()).put("apiVersion", apiVersion).put("kind", kind);
        return new Proposal(
                call,
                Operation.CREATE,
                null,
                body,
                call.dryRun() || !body.at("/deleteOptions/dryRun").isEmpty());
    }

    private static Proposal connection(ResourceCall call, String kind, ObjectNode options) {
        return new Proposal(
                call, Operation.CONNECT, null, options.put("apiVersion", "v1").put("kind", kind), false);
    }

    private static ObjectNode streams(ResourceCall call) {
        ObjectNode options = Json.object().put("container", call.http().parameter("container"));
        Stream.of("stdin", "stdout", "stderr", "tty")
                .filter(call.http()::flag)
                .forEach(flag -> options.put(flag, true));
        call.http()
                .query()
                .getOrDefault("command", List.of())
                .forEach(word -> options.withArrayProperty("command").add(word));
        return options;
    }
}
