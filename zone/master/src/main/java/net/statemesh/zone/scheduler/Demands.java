// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.project.Profile;

/**
 * A pod's constraints that do not depend on other pods. Pods with equal demands are eligible for the same nodes.
 *
 * @param project the pod's namespace, which the ledger's cache key leaves empty if no node is reserved for it
 * @param terms the required node affinity; one must match unless there are none
 * @param unknown descriptions of the pod's unsupported rules
 * @param userNamespace whether the pod has {@code hostUsers: false}
 */
record Demands(
        String project,
        Profile profile,
        Map<String, String> nodeSelector,
        List<NodeSelectorTerm> terms,
        List<Toleration> tolerations,
        List<String> unknown,
        boolean userNamespace) {
    Demands ofNoProject() {
        return new Demands("", profile, nodeSelector, terms, tolerations, unknown, userNamespace);
    }
}
