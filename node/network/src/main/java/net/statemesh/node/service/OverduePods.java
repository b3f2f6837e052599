// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.project.Suspension;

/**
 * Finds the sandboxes that outlive an immediate deletion of their pod. A kubelet ignores a shorter grace period for a
 * pod that is already terminating (kubernetes/kubernetes#83916), so an owner could otherwise outlast a suspension.
 */
final class OverduePods {
    static final Duration INTERVAL = Duration.ofMillis(500);

    /** Two intervals cover the grace period. */
    private static final int TOLERATED_CHECKS = 2;

    private Map<String, Integer> checks = Map.of();

    /** Returns the IDs of the sandboxes to stop. One thread calls it once in each interval. */
    List<String> check(List<Sandboxes.Sandbox> live, LocalPods pods) {
        Set<String> forced =
                pods.forcedAmong(live.stream().map(Sandboxes.Sandbox::podUid).collect(Collectors.toSet()));
        checks = live.stream()
                .filter(sandbox -> forced.contains(sandbox.podUid()))
                .collect(Collectors.toMap(Sandboxes.Sandbox::id, sandbox -> checks.getOrDefault(sandbox.id(), 0) + 1));
        return checks.entrySet().stream()
                .filter(each -> each.getValue() > TOLERATED_CHECKS)
                .map(Map.Entry::getKey)
                .toList();
    }

    static boolean mayRun(Pod pod) {
        Long graceSeconds = pod.getMetadata().getDeletionGracePeriodSeconds();
        return graceSeconds == null || graceSeconds > Suspension.GRACE_SECONDS;
    }
}
