// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Map;
import net.statemesh.api.Annotations;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.SystemNames;

/**
 * Which project a node serves when it cannot enforce network policies.
 *
 * <p>Such a node cannot keep projects apart, so it runs the pods of one project only, unless the zone has the setting
 * {@code allowUnisolated}. The scheduler and the node agent both apply this rule. It concerns only nodes whose agent
 * reports the failure. With another kubelet, enforcement is the job of the cluster's network plugin.
 */
public final class NodeIsolation {
    private NodeIsolation() {}

    /**
     * Whether the node reports that it does not enforce network policies. Agents of earlier versions set only the
     * annotation.
     */
    public static boolean isMissing(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return (annotations != null && "false".equals(annotations.get(Annotations.WALLS)))
                || StatusConditions.of(node, ConditionTypes.NETWORK_POLICY_ENFORCED)
                        .filter(condition -> "False".equals(condition.getStatus()))
                        .isPresent();
    }

    /**
     * The project that the node serves without enforcement: the one that it is reserved for, or else the default
     * project.
     */
    public static String soleProject(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return labels == null
                ? SystemNames.DEFAULT_PROJECT
                : labels.getOrDefault(Labels.NODE_PROJECT, SystemNames.DEFAULT_PROJECT);
    }
}
