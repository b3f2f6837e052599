// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.status;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Annotations;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeIsolation;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.machine.Json;

/** Warnings about nodes that do not enforce network policies, as {@code up}, {@code status} and {@code doctor} print them. */
public final class IsolationReport {
    /** What the administrator can do about them. */
    public static final String REMEDY =
            "run the zone as root on Linux 5.15 or later with eBPF enabled and libbpf installed, then restart it;"
                    + " to run all projects without isolation: statemesh up --allow-unisolated";

    private IsolationReport() {}

    /** One sentence for each of these nodes that reports no enforcement. */
    public static List<String> warnings(ApiClient api, List<String> nodeNames) {
        List<Node> nodes = nodeNames.stream()
                .flatMap(name -> api.find(ApiPaths.node(name)).stream())
                .filter(node -> !node.at("/metadata/annotations")
                        .path(Annotations.WALLS)
                        .asText()
                        .equals("true"))
                .map(node -> Json.standard().convertValue(node, Node.class))
                .toList();
        return nodes.isEmpty() ? List.of() : warnings(nodes, allowsUnisolated(api));
    }

    /** What is missing until the zone's settings have this value; empty once they do. A restarted master writes them a moment later. */
    public static Optional<String> missingSetting(ApiClient api, boolean allowUnisolated) {
        try {
            return allowsUnisolated(api) == allowUnisolated
                    ? Optional.empty()
                    : Optional.of("the setting " + ZoneSettings.ALLOW_UNISOLATED + " has not been applied yet");
        } catch (StateMeshException e) {
            return Optional.of(e.sentence());
        }
    }

    private static boolean allowsUnisolated(ApiClient api) {
        return api.find(ApiPaths.zoneSettings())
                .filter(settings -> settings.path("data")
                        .path(ZoneSettings.ALLOW_UNISOLATED)
                        .asText()
                        .equals("true"))
                .isPresent();
    }

    static List<String> warnings(List<Node> nodes, boolean allowUnisolated) {
        return nodes.stream()
                .filter(NodeIsolation::isMissing)
                .map(node -> warning(node, allowUnisolated))
                .toList();
    }

    private static String warning(Node node, boolean allowUnisolated) {
        String cause = StatusConditions.of(node, ConditionTypes.NETWORK_POLICY_ENFORCED)
                .filter(condition -> "False".equals(condition.getStatus()))
                .map(condition -> " (" + condition.getMessage() + ")")
                .orElse("");
        String project = NodeIsolation.soleProject(node);
        return node.getMetadata().getName() + " does not enforce network policies" + cause + ". "
                + (allowUnisolated
                        ? "Projects are NOT isolated on it, because the zone was started with --allow-unisolated."
                        : "It runs only pods of project " + project + ", and other projects cannot connect to "
                                + project + ".");
    }
}
