// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Implements the delete verb. An object with finalizers or a grace period is only marked for deletion. Callers handle
 * authorization and admission, and the garbage collector handles dependents.
 */
public final class Deleter {
    public static final String FOREGROUND = "foregroundDeletion";
    public static final String ORPHAN = "orphan";

    private static final Set<String> PROTECTED_NAMESPACES = Set.of("default", "kube-system", "kube-public");

    private final ObjectWriter writer;
    private final InstantSource clock;

    public Deleter(ObjectWriter writer, InstantSource clock) {
        this.writer = writer;
        this.clock = clock;
    }

    /**
     * The result of a deletion.
     *
     * @param gone false while the object waits for finalizers or a kubelet; always true for a dry run
     */
    public record Outcome(ObjectNode object, boolean gone) {}

    public Outcome delete(ResourceType type, ObjectKey key, DeleteOptions options, boolean dryRun) {
        if (dryRun || options.dryRun()) {
            StoredObject seen = type.existing(writer.store(), key);
            options.check(type, seen);
            return new Outcome(seen.tree(), true);
        }
        if (type.id().equals("namespaces") && PROTECTED_NAMESPACES.contains(key.name())) {
            throw ApiException.forbidden("", "namespaces", key.name(), "this namespace may not be deleted");
        }
        for (int attempt = 0; attempt < ObjectWriter.MAX_ATTEMPTS; attempt++) {
            StoredObject seen = type.existing(writer.store(), key);
            options.check(type, seen);
            ObjectNode marked = mark(type, seen, options);
            if (ObjectWriter.done(marked)) {
                if (writer.remove(seen)) {
                    return new Outcome(seen.tree(), true);
                }
            } else {
                return new Outcome(
                        writer.update(type, key, now -> {
                                    options.check(type, now);
                                    return mark(type, now, options);
                                })
                                .tree(),
                        false);
            }
        }
        throw ApiException.modified(type.group(), type.plural(), key.name());
    }

    private ObjectNode mark(ResourceType type, StoredObject seen, DeleteOptions options) {
        ObjectNode next = seen.copy();
        long grace = grace(type, next, options);
        ObjectNode metadata = Meta.of(next);
        propagation(next, options);
        boolean again = Meta.deleting(next);
        JsonNode before = metadata.path("deletionGracePeriodSeconds");
        if (!again || grace < before.asLong(0)) {
            Instant base = again
                    ? Instant.parse(metadata.get("deletionTimestamp").asText()).minusSeconds(before.asLong(0))
                    : clock.instant();
            metadata.put("deletionTimestamp", Meta.time(base.plusSeconds(grace)));
            metadata.put("deletionGracePeriodSeconds", grace);
            if (!again && metadata.has("generation")) {
                metadata.put("generation", metadata.path("generation").asLong(0) + 1);
            }
        }
        if (type.id().equals("namespaces")) {
            Json.child(next, "status").put("phase", "Terminating");
        }
        return next;
    }

    /**
     * Only scheduled, unfinished pods have a grace period. The kubelet completes it by deleting the pod with 0 seconds.
     */
    private static long grace(ResourceType type, ObjectNode object, DeleteOptions options) {
        if (!type.id().equals("pods")) {
            return 0;
        }
        String phase = Json.text(object, "status", "phase");
        boolean running = !Json.text(object, "spec", "nodeName").isEmpty()
                && !phase.equals("Succeeded")
                && !phase.equals("Failed");
        if (!running) {
            return 0;
        }
        long own = object.at("/spec/terminationGracePeriodSeconds").asLong(30);
        return Math.max(0, options.gracePeriodSeconds(own));
    }

    private static void propagation(ObjectNode object, DeleteOptions options) {
        switch (options.propagation()) {
            case FOREGROUND -> {
                Meta.removeFinalizer(object, ORPHAN);
                Meta.addFinalizer(object, FOREGROUND);
            }
            case ORPHAN -> {
                Meta.removeFinalizer(object, FOREGROUND);
                Meta.addFinalizer(object, ORPHAN);
            }
            case BACKGROUND -> {
                Meta.removeFinalizer(object, FOREGROUND);
                Meta.removeFinalizer(object, ORPHAN);
            }
            case ORPHAN_UNLESS_MARKED -> {
                if (!Meta.deleting(object) && !Meta.hasFinalizer(object, FOREGROUND)) {
                    Meta.addFinalizer(object, ORPHAN);
                }
            }
            case UNSET -> {}
        }
    }

    static ApiException preconditionFailed(ResourceType type, StoredObject seen, String why) {
        return ApiException.conflict(type.group(), type.plural(), seen.key().name(), why);
    }
}
