// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.SecretVariables;
import net.statemesh.machine.Json;

/** The copy of a manifest that {@code kubectl apply} leaves on an application, and that other clients do not update. */
public final class LastApplied {
    static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";

    private LastApplied() {}

    /** Returns a merge patch that removes the values of variables that have become secrets, if the copy has any. */
    public static Optional<String> concealingPatch(Application application) {
        String stored = Absent.map(application.getMetadata().getAnnotations()).get(ANNOTATION);
        if (stored == null) {
            return Optional.empty();
        }
        JsonNode manifest = Json.treeOrMissing(stored);
        List<ObjectNode> exposed = Stream.of("initContainers", "containers")
                .flatMap(list -> manifest.path("spec").path(list).valueStream())
                .flatMap(container -> container
                        .path("env")
                        .valueStream()
                        .filter(variable -> variable.has("value"))
                        .filter(variable -> SecretVariables.secret(
                                        application.getSpec(),
                                        container.path("name").asText(),
                                        variable.path("name").asText())
                                .isPresent()))
                .map(ObjectNode.class::cast)
                .toList();
        if (exposed.isEmpty()) {
            return Optional.empty();
        }
        exposed.forEach(variable -> variable.remove("value"));
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("resourceVersion", application.getMetadata().getResourceVersion())
                .putObject("annotations")
                .put(ANNOTATION, manifest.toString());
        return Optional.of(patch.toString());
    }
}
