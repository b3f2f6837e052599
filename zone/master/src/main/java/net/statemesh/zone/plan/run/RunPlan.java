// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import net.statemesh.api.run.RunStatus;

/**
 * The result of planning a run.
 *
 * @param status the status after the step
 */
public record RunPlan(Step step, RunStatus status) {
    public enum Step {
        NOTHING,
        CREATE,
        /** Has the node stop the pod, which preserves its output and exit status. */
        STOP,
        DELETE,
        /** Force-deletes the pod, because its node cannot confirm the deletion. */
        DELETE_AT_ONCE
    }
}
