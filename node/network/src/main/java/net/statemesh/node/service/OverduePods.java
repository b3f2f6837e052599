// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.project.Suspension;

/**
 * Finds the pods that outlive their immediate deletion. A kubelet ignores a shorter grace period for a
 * pod that is already terminating (kubernetes/kubernetes#83916), so an owner could otherwise outlast a suspension.
 */
final class OverduePods {
    static final Duration INTERVAL = Duration.ofMillis(500);

    /** Two intervals cover the grace period. */
    private static final int TOLERATED_CHECKS = 2;

    private Map<String, Integer> checks = Map.of();

    /** Returns the UIDs of the pods to kill, among those that have a sandbox. One thread calls it once in each interval. */
    Set<String> check(Set<String> running, LocalPods pods) {
        checks = pods.forced(running).stream()
                .collect(Collectors.toMap(uid -> uid, uid -> checks.getOrDefault(uid, 0) + 1));
        return running.stream()
                .filter(uid -> checks.getOrDefault(uid, 0) > TOLERATED_CHECKS)
                .collect(Collectors.toSet());
    }

    static boolean mayRun(Pod pod) {
        Long graceSeconds = pod.getMetadata().getDeletionGracePeriodSeconds();
        return graceSeconds == null || graceSeconds > Suspension.GRACE_SECONDS;
    }
}
