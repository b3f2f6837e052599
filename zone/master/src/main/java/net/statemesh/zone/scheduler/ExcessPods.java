// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;
import net.statemesh.zone.plan.workload.Metadata;

/** Finds the pods that exceed the capacity which an unvouched node has proven. */
public final class ExcessPods {
    /** The pod of a DaemonSet cannot move to another node. */
    private static final Comparator<Pod> KEPT_FIRST = Comparator.comparing((Pod pod) -> Metadata.controller(pod)
                    .filter(owner -> "DaemonSet".equals(owner.getKind()))
                    .isEmpty())
            .thenComparing(pod -> PodRequest.priority(pod), Comparator.reverseOrder())
            .thenComparing(pod -> Objects.toString(pod.getMetadata().getCreationTimestamp(), ""))
            .thenComparing(Metadata::uid);

    private ExcessPods() {}

    /** Returns their UIDs. Pods with a higher priority stay, and then older ones. */
    public static Set<String> of(Node node, List<Pod> pods) {
        if (TrustTier.of(node) == TrustTier.VOUCHED) {
            return Set.of();
        }
        NodeStanding.Capacity proven = NodeStanding.of(node).proven();
        Resources left = new Resources(proven.cpuMillis(), proven.memoryBytes(), Long.MAX_VALUE, Long.MAX_VALUE);
        Set<String> excess = new HashSet<>();
        for (Pod pod :
                pods.stream().filter(ExcessPods::counts).sorted(KEPT_FIRST).toList()) {
            Resources reserved = PodRequest.reserved(pod);
            if (reserved.fitsIn(left)) {
                left = left.minus(reserved);
            } else {
                excess.add(Metadata.uid(pod));
            }
        }
        return Collections.unmodifiableSet(excess);
    }

    private static boolean counts(Pod pod) {
        return !StatusConditions.isFinished(pod) && !Metadata.isDeleting(pod) && !PlacedPod.isChallenge(pod);
    }
}
