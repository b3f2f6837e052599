// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.Isolation;

/**
 * A pod that its node reports as running.
 *
 * @param address the node's claim, which is not validated
 * @param isProbed false if the owner could drop probes by exhausting a bandwidth limit, or if the pod has no
 *     address of its own
 * @param isWitness whether its silence counts against its node: the node reports it as ready, and the node's own kernel
 *     responds for it
 */
record ReportedPod(Billable billable, String address, boolean isProbed, boolean isWitness) {
    static List<ReportedPod> of(Pod pod) {
        boolean isLimited = Stream.of("kubernetes.io/ingress-bandwidth", "kubernetes.io/egress-bandwidth")
                .anyMatch(pod.getMetadata().getAnnotations()::containsKey);
        boolean isProbed = !isLimited && !Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
        boolean isWitness = isProbed
                && StatusConditions.isReady(pod)
                && !pod.isMarkedForDeletion()
                && Isolation.of(pod) != Isolation.SANDBOX;
        return Billable.ofPod(pod).stream()
                .map(billable -> new ReportedPod(
                        billable, Objects.toString(pod.getStatus().getPodIP(), ""), isProbed, isWitness))
                .toList();
    }
}
