// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.kube.embedded.http.ApiRequest;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.patch.JsonPatch;
import net.statemesh.kube.embedded.patch.MergePatch;
import net.statemesh.kube.embedded.patch.StrategicMerge;
import net.statemesh.kube.embedded.request.Body;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.request.Verb;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Translates a write to a view into a write of the stored form, so that validation and admission handle only one form.
 */
public final class ViewWrites {
    /** The retry limit for conflicts with concurrent writes. */
    private static final int MAX_ATTEMPTS = 16;

    private static final String JSON = "application/json";
    private static final String APPLY = "application/apply-patch+yaml";

    private final ResourceCall call;
    private final ResourceType storedType;
    private final Conversion conversion;
    private final Consumer<ResourceCall> next;

    private ViewWrites(ResourceCall call, ResourceType storedType, Conversion conversion, Consumer<ResourceCall> next) {
        this.call = call;
        this.storedType = storedType;
        this.conversion = conversion;
        this.next = next;
    }

    /** Passes a call to {@code next}, translating it if it writes to a view. */
    public static void pass(ResourceCall call, ObjectStore store, Consumer<ResourceCall> next) {
        ResourceType storedType = call.type().viewOf();
        Conversion conversion = Conversion.of(call.type());
        if (storedType == null
                || conversion == null
                || !List.of(Verb.CREATE, Verb.UPDATE, Verb.PATCH).contains(call.verb())) {
            next.accept(call);
            return;
        }
        ViewWrites write = new ViewWrites(call, storedType, conversion, next);
        if (call.verb() == Verb.CREATE) {
            write.send(Verb.CREATE, JSON, Body.object(call.http()), MissingNode.getInstance());
        } else if (Body.mediaType(call.http()).equals(APPLY) && call.verb() == Verb.PATCH) {
            write.send(Verb.PATCH, APPLY, Body.patchObject(Body.yaml(call.http().body())), MissingNode.getInstance());
        } else {
            write.replace(store);
        }
    }

    private void replace(ObjectStore store) {
        for (int attempt = 1; ; attempt++) {
            StoredObject seen = call.existing(store);
            ObjectNode wanted = call.verb() == Verb.UPDATE ? Body.object(call.http()) : patched(seen.copy());
            boolean unconditional = Meta.resourceVersion(wanted).isEmpty();
            if (unconditional) {
                Meta.of(wanted).put("resourceVersion", Long.toString(seen.revision()));
            }
            try {
                send(Verb.UPDATE, JSON, wanted, seen.tree());
                return;
            } catch (ApiException e) {
                if (e.code() != 409 || !unconditional || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private ObjectNode patched(ObjectNode object) {
        conversion.show(object.put("apiVersion", call.type().apiVersion()));
        Meta.of(object).remove("resourceVersion");
        JsonNode patch = Body.json(call.http().body());
        return Body.patchObject(
                switch (Body.mediaType(call.http())) {
                    case "application/json-patch+json" -> JsonPatch.apply(object, patch);
                    case "application/merge-patch+json" -> MergePatch.apply(object, patch);
                    case "application/strategic-merge-patch+json" ->
                        StrategicMerge.apply(
                                object, Body.patchObject(patch), call.type().schema());
                    default ->
                        throw ApiException.of(
                                415,
                                "UnsupportedMediaType",
                                "the accepted values are JSON, merge, strategic merge and apply patches");
                });
    }

    private void send(Verb verb, String mediaType, ObjectNode object, JsonNode stored) {
        String said = object.path("apiVersion").asText("");
        if (!said.isEmpty() && !said.equals(call.type().apiVersion())) {
            throw ApiException.badRequest(
                    "the API version in the data (" + said + ") does not match the expected API version ("
                            + call.type().apiVersion() + ")");
        }
        conversion.store(object.put("apiVersion", storedType.apiVersion()), stored);
        ApiRequest sent = call.http();
        ApiRequest converted = new ApiRequest(
                sent.method(),
                sent.path(),
                sent.target(),
                sent.query(),
                sent.headers().copy().set("Content-Type", mediaType),
                Json.bytes(object),
                sent.peer(),
                sent.http2());
        next.accept(new ResourceCall(converted, call.exchange(), call.user(), verb, call.path(), storedType));
    }
}
