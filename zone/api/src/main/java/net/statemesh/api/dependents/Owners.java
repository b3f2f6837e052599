// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.dependents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.dependents.Dependent.Kind;

/**
 * Finds the object that a customer would delete to remove a dependent, such as the Deployment of a pod, or the virtual
 * machine behind an Application.
 */
record Owners(Dependents project) {
    /** Returns nothing if the dependent or its owner has been deleted. */
    Optional<Dependent> of(Dependent dependent) {
        if (dependent.kind() == Kind.PERSISTENT_VOLUME_CLAIM) {
            return Optional.of(dependent); // It is known from its Volume, also where claims cannot be listed.
        }
        JsonNode object = project.find(dependent.kind(), dependent.name());
        if (object.isMissingNode() || References.isDeleted(object)) {
            return Optional.empty();
        }
        if (dependent.kind() == Kind.POD && !References.applicationOf(object).isEmpty()) {
            return of(new Dependent(Kind.APPLICATION, References.applicationOf(object)));
        }
        JsonNode controller = object.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean())
                .findFirst()
                .orElse(MissingNode.getInstance());
        return switch (dependent.kind()) {
            case APPLICATION ->
                named(controller, Kind.VIRTUAL_MACHINE, Kind.DATABASE, Kind.FILE_SYSTEM)
                        .map(this::of)
                        .orElse(Optional.of(dependent));
            case POD ->
                named(controller, Kind.STATEFUL_SET, Kind.DAEMON_SET, Kind.JOB)
                        .or(() -> deployment(object, controller))
                        .or(() -> Optional.of(dependent));
            default -> Optional.of(dependent);
        };
    }

    private static Optional<Dependent> named(JsonNode reference, Kind... kinds) {
        return Stream.of(kinds)
                .filter(kind -> kind.typeName().equals(reference.path("kind").asText())
                        && kind.apiVersion().equals(reference.path("apiVersion").asText()))
                .map(kind -> new Dependent(kind, reference.path("name").asText()))
                .findFirst();
    }

    /** A Deployment names each of its ReplicaSets after itself and the hash in the pods' labels. */
    private static Optional<Dependent> deployment(JsonNode pod, JsonNode controller) {
        String suffix = "-" + pod.at("/metadata/labels/pod-template-hash").asText();
        String name = controller.path("name").asText();
        return controller.path("kind").asText().equals("ReplicaSet") && name.endsWith(suffix)
                ? Optional.of(new Dependent(Kind.DEPLOYMENT, name.substring(0, name.length() - suffix.length())))
                : Optional.empty();
    }
}
