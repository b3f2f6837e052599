// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import net.statemesh.kube.embedded.crud.Proposal;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.patch.JsonPatch;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Builds an AdmissionReview request and interprets its response.
 *
 * @param shown the proposal with its objects converted to {@code version}
 * @param version the API version that the webhook expects
 */
record Review(Hook hook, Proposal proposal, Proposal shown, String version, String uid) {

    private static final int MAX_WARNINGS = 16;
    private static final int MAX_WARNING_CHARACTERS = 256;

    ObjectNode question() {
        ResourceCall call = proposal.call();
        ObjectNode review = Json.object().put("apiVersion", hook.apiVersion()).put("kind", "AdmissionReview");
        ObjectNode request = review.putObject("request")
                .put("uid", uid)
                .put("operation", proposal.operation().name())
                .put("dryRun", proposal.dryRun());
        request.set("kind", kind(shown.subject()));
        request.set("requestKind", kind(proposal.subject()));
        request.set("resource", resource(version));
        request.set("requestResource", resource(call.type().version()));
        if (!call.path().subresource().isEmpty()) {
            request.put("subResource", call.path().subresource())
                    .put("requestSubResource", call.path().subresource());
        }
        String name = call.path().name().isEmpty()
                ? Meta.name(proposal.subject())
                : call.path().name();
        request.put("name", name).put("namespace", call.type().id().equals("namespaces") ? name : call.namespace());
        ObjectNode user = request.putObject("userInfo")
                .put("username", call.user().name())
                .put("uid", call.user().uid());
        call.user().groups().forEach(user.putArray("groups")::add);
        request.set("object", shown.after());
        request.set("oldObject", shown.before());
        request.set("options", options());
        return review;
    }

    /** Returns the {@code response} field, or throws if it is invalid for this request. */
    JsonNode response(byte[] answer) throws IOException {
        JsonNode review = Json.parse(answer);
        JsonNode response = review.path("response");
        if (!response.isObject()) {
            throw new IOException("received invalid webhook response: it has no response");
        }
        // v1beta1 does not require these fields.
        if (hook.apiVersion().endsWith("/v1")) {
            expect("response.uid", uid, response.path("uid"));
            expect("apiVersion", hook.apiVersion(), review.path("apiVersion"));
            if (!response.path("patch").asText("").isEmpty()) {
                expect("response.patchType", "JSONPatch", response.path("patchType"));
            }
        }
        return response;
    }

    /** Returns the warnings, sanitized for use in headers. */
    static List<String> warnings(JsonNode response) {
        return response.path("warnings")
                .valueStream()
                .limit(MAX_WARNINGS)
                .map(each -> each.asText().replaceAll("\\p{Cntrl}", " "))
                .map(each -> each.substring(0, Math.min(each.length(), MAX_WARNING_CHARACTERS)))
                .toList();
    }

    void requireAllowed(JsonNode response) {
        if (response.path("allowed").booleanValue()) {
            return;
        }
        JsonNode status = response.path("status");
        String reason = status.path("reason").asText("");
        String why = status.path("message").asText("").isEmpty()
                ? reason
                : status.path("message").asText();
        int code = status.path("code").asInt();
        throw new ApiException(
                code >= 400 && code < 600 ? code : 400,
                reason,
                "admission webhook \"" + hook.name() + "\" denied the request"
                        + (why.isEmpty() ? " without explanation" : ": " + why),
                status.path("details") instanceof ObjectNode details ? details : Json.object());
    }

    /**
     * Returns the patched object, or empty if there is no patch.
     *
     * @param back converts to the proposal's version
     */
    Optional<ObjectNode> patched(JsonNode response, UnaryOperator<ObjectNode> back, Consumer<ObjectNode> decode) {
        String encoded = response.path("patch").asText("");
        ObjectNode object = shown.after();
        if (encoded.isEmpty() || object == null) {
            return Optional.empty();
        }
        try {
            JsonNode patch = Json.parse(Base64.getDecoder().decode(encoded));
            if (patch.isNull() || (patch.isArray() && patch.isEmpty())) {
                return Optional.empty();
            }
            if (!(JsonPatch.apply(object.deepCopy(), patch) instanceof ObjectNode changed)) {
                throw new IOException("its result is not an object");
            }
            ObjectNode result = back.apply(changed.set("apiVersion", object.get("apiVersion")));
            decode.accept(result);
            if (!Meta.namespace(result).equals(Meta.namespace(object))
                    || (!proposal.call().path().name().isEmpty()
                            && !Meta.name(result).equals(Meta.name(object)))) {
                throw new IOException("it changes the namespace or the name");
            }
            return Optional.of(result);
        } catch (IOException | IllegalArgumentException | ApiException e) {
            throw ApiException.internal(
                    "the patch of admission webhook \"" + hook.name() + "\" cannot be applied: " + e.getMessage());
        }
    }

    private @Nullable ObjectNode options() {
        String kind = switch (proposal.operation()) {
            case CREATE -> "CreateOptions";
            case UPDATE -> "UpdateOptions";
            case DELETE -> "DeleteOptions";
            case CONNECT -> null;
        };
        if (kind == null) {
            return null;
        }
        ObjectNode options = Json.object().put("apiVersion", "meta.k8s.io/v1").put("kind", kind);
        if (proposal.dryRun()) {
            options.putArray("dryRun").add("All");
        }
        return options;
    }

    private ObjectNode resource(String inVersion) {
        ResourceType type = proposal.call().type();
        return Json.object()
                .put("group", type.group())
                .put("version", inVersion)
                .put("resource", type.plural());
    }

    private static ObjectNode kind(JsonNode object) {
        String apiVersion = object.path("apiVersion").asText();
        int slash = apiVersion.indexOf('/');
        return Json.object()
                .put("group", apiVersion.substring(0, Math.max(slash, 0)))
                .put("version", apiVersion.substring(slash + 1))
                .put("kind", object.path("kind").asText());
    }

    static void expect(String field, String wanted, JsonNode found) throws IOException {
        if (!found.asText().equals(wanted)) {
            throw new IOException("received invalid webhook response: expected " + field + "=\"" + wanted + "\", got \""
                    + found.asText() + "\"");
        }
    }
}
