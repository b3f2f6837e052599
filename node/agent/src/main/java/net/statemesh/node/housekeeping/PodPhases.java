// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.housekeeping;

import io.fabric8.kubernetes.api.model.Pod;
import net.statemesh.api.StatusConditions;

/** Where a pod is in its life. */
final class PodPhases {
    private PodPhases() {}

    /** Neither ended nor about to. */
    static boolean mayRun(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && !StatusConditions.isFinished(pod);
    }
}
