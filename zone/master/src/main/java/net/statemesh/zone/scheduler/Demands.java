// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.node.PodTraits;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Profile;

/**
 * A pod's constraints that do not depend on other pods. Pods with equal demands are eligible for the same nodes.
 *
 * @param project the pod's namespace, which the ledger's cache key leaves empty if no node is reserved for it
 * @param terms the required node affinity; one must match unless there are none
 * @param unknown descriptions of the pod's unsupported rules
 * @param trust the lowest tier that its node may have
 */
record Demands(
        String project,
        Profile profile,
        Map<String, String> nodeSelector,
        List<NodeSelectorTerm> terms,
        List<Toleration> tolerations,
        List<String> unknown,
        Set<RuntimeFeature> runtime,
        PodTraits traits,
        TrustTier trust) {
    /** Drops what no node depends on, so that pods of different projects share a cache entry. */
    Demands reduced(boolean keepsProject, Set<String> refusedAnywhere) {
        Set<String> names = refusedAnywhere.isEmpty()
                ? Set.of()
                : traits.names().stream().filter(refusedAnywhere::contains).collect(Collectors.toSet());
        return new Demands(
                keepsProject ? project : "",
                profile,
                nodeSelector,
                terms,
                tolerations,
                unknown,
                runtime,
                new PodTraits(names, traits.isolation()),
                trust);
    }

    Demands onAnyRuntime() {
        return new Demands(project, profile, nodeSelector, terms, tolerations, unknown, Set.of(), traits, trust);
    }
}
