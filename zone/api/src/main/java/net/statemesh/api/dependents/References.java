// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.dependents;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.run.Run;

/** Reads what an Application, a pod or a workload with a pod template refers to. */
final class References {
    private References() {}

    static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    static Stream<String> secrets(JsonNode workload) {
        JsonNode spec = workload.path("spec");
        return Stream.concat(
                        Stream.of("secret", "secretRef", "secretKeyRef", "nodePublishSecretRef")
                                .flatMap(field -> spec.findValues(field).stream()),
                        spec.findValues("imagePullSecrets").stream().flatMap(JsonNode::valueStream))
                .flatMap(reference -> Stream.of(reference, reference.path("name"), reference.path("secretName")))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText);
    }

    static Stream<String> claims(Dependent.Kind kind, JsonNode workload) {
        if (kind != Dependent.Kind.APPLICATION) {
            return workload.path("spec").findValuesAsText("claimName").stream();
        }
        return workload.at("/spec/volumes")
                .valueStream()
                .map(volume -> (volume.hasNonNull("size") ? name(workload) + "-" : "")
                        + volume.path("name").asText());
    }

    static boolean isDeleted(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }

    static boolean hasEnded(JsonNode pod) {
        return List.of("Succeeded", "Failed").contains(pod.at("/status/phase").asText());
    }

    /** Returns the application of a replica, or an empty string for any other pod. */
    static String applicationOf(JsonNode pod) {
        JsonNode labels = pod.at("/metadata/labels");
        return labels.has(Run.LABEL) ? "" : labels.path(Labels.APPLICATION).asText();
    }
}
