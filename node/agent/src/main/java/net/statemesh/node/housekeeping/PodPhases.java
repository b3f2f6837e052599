// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.housekeeping;

import io.fabric8.kubernetes.api.model.Pod;
import net.statemesh.api.StatusConditions;

/** Tests a pod's lifecycle state. */
final class PodPhases {
    private PodPhases() {}

    /** Returns whether the pod is neither finished nor being deleted. */
    static boolean mayRun(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && !StatusConditions.isFinished(pod);
    }
}
