// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A filter that does not depend on a node's pods, so it runs once for all pods with the same demands. Filters are
 * independent of each other.
 */
record NodeFilter(String name, Check check) {
    /** Returns a {@link Refusal#reason}, or null if the node passes. */
    interface Check {
        @Nullable
        String refuse(Demands pod, NodeFacts node);
    }

    static final String PROFILE = "Profile";

    static final List<NodeFilter> ALL = List.of(
            new NodeFilter("NodeReady", NodeFilters::ready),
            new NodeFilter("Elected", NodeFilters::elected),
            new NodeFilter("Trust", IsolationFilters::trust),
            new NodeFilter("Challenges", NodeFilters::proven),
            new NodeFilter("Pressure", NodeFilters::withoutPressure),
            new NodeFilter("Cordon", NodeFilters::notCordoned),
            new NodeFilter("Taints", NodeFilters::tolerated),
            new NodeFilter("Operator", NodeFilters::acceptedByOperator),
            new NodeFilter("Requirements", RequirementFilters::selector),
            new NodeFilter("NodeAffinity", RequirementFilters::affinity),
            new NodeFilter("KnownRules", RequirementFilters::known),
            new NodeFilter("ProjectIsolation", IsolationFilters::project),
            new NodeFilter("NetworkPolicy", IsolationFilters::enforcement),
            new NodeFilter("UserNamespace", IsolationFilters::userNamespace),
            new NodeFilter("Sandbox", IsolationFilters::sandbox),
            new NodeFilter(PROFILE, IsolationFilters::profile));
}
