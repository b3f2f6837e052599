// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.rules.MetadataRules;
import net.statemesh.kube.embedded.status.Cause;

/**
 * Builds a ConversionReview request and validates its response.
 *
 * @param webhook the CRD's {@code spec.conversion.webhook}
 * @param apiVersion the target version
 */
record ConversionReview(JsonNode webhook, String apiVersion, List<ObjectNode> objects, String uid) {

    ObjectNode question() {
        ObjectNode review = Json.object()
                .put(
                        "apiVersion",
                        "apiextensions.k8s.io/" + Hook.reviewVersion(webhook.path("conversionReviewVersions")))
                .put("kind", "ConversionReview");
        review.putObject("request")
                .put("uid", uid)
                .put("desiredAPIVersion", apiVersion)
                .putArray("objects")
                .addAll(objects);
        return review;
    }

    /** Returns the converted objects, or throws if the response is invalid. */
    List<ObjectNode> converted(byte[] answer) throws IOException {
        JsonNode response = Json.parse(answer).path("response");
        Review.expect("response.uid", uid, response.path("uid"));
        if (!Json.text(response, "result", "status").equals("Success")) {
            throw new IOException(response.at("/result/message").asText("its result is not Success"));
        }
        JsonNode all = response.path("convertedObjects");
        if (all.size() != objects.size()) {
            throw new IOException("it returned " + all.size() + " objects, expected " + objects.size());
        }
        List<ObjectNode> converted = new ArrayList<>();
        for (int i = 0; i < objects.size(); i++) {
            converted.add(checked(objects.get(i), all.path(i), "convertedObjects[" + i + "]."));
        }
        return converted;
    }

    /** Labels and annotations are the only metadata that a webhook may change. */
    private ObjectNode checked(ObjectNode original, JsonNode answered, String at) throws IOException {
        Review.expect(at + "apiVersion", apiVersion, answered.path("apiVersion"));
        Review.expect(at + "kind", Json.text(original, "kind"), answered.path("kind"));
        for (String field : List.of("name", "namespace", "uid")) {
            Review.expect(
                    at + "metadata." + field,
                    Json.text(original, "metadata", field),
                    answered.path("metadata").path(field));
        }
        ObjectNode metadata = original.path("metadata").deepCopy();
        for (String field : List.of("labels", "annotations")) {
            JsonNode texts = answered.path("metadata").path(field);
            if (texts.isEmpty()) {
                metadata.remove(field);
            } else if (texts.isObject() && texts.valueStream().allMatch(JsonNode::isTextual)) {
                metadata.set(field, texts);
            } else {
                throw new IOException(at + "metadata." + field + " is not a map of strings");
            }
        }
        List<Cause> causes = new ArrayList<>();
        MetadataRules.labelsAndAnnotations(metadata, at + "metadata", causes);
        if (!causes.isEmpty()) {
            throw new IOException(
                    causes.getFirst().field() + ": " + causes.getFirst().message());
        }
        return ((ObjectNode) answered).set("metadata", metadata);
    }
}
