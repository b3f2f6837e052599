// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Optional;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.project.ProjectIsolation;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.machine.Json;

/** Warns of an isolation that no node offers. It is not an error, because such a node can join later. */
final class IsolationWarning {
    private IsolationWarning() {}

    static Optional<String> of(ApiClient api, ProjectIsolation isolation) {
        return switch (isolation) {
            case SANDBOX -> unlessOffered(api, RuntimeFeature.SANDBOX, "gVisor");
            case USER_NAMESPACE -> unlessOffered(api, RuntimeFeature.USER_NAMESPACES, "user namespaces");
            case AUTO, NONE -> Optional.empty();
        };
    }

    private static Optional<String> unlessOffered(ApiClient api, RuntimeFeature feature, String name) {
        boolean isOffered = ClientErrors.unlessForbidden(
                () -> api.list(ApiPaths.nodes()).stream()
                        .map(node -> RuntimeFeature.offeredBy(Json.tolerant().convertValue(node, Node.class)))
                        .anyMatch(offered -> offered.contains(feature)),
                true);
        return isOffered
                ? Optional.empty()
                : Optional.of("No node supports " + name
                        + ", so the project's new pods stay pending. Add such a node, or use --isolation auto.");
    }
}
