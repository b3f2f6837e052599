// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import net.statemesh.api.run.RunStatus;

/**
 * What follows from one look at a run.
 *
 * @param status as it is once the step is done
 */
public record RunPlan(Step step, RunStatus status) {
    /** What is to be done to its pod. */
    public enum Step {
        NOTHING,
        CREATE,
        /** By its node, which keeps the output and tells how it ended. */
        STOP,
        DELETE,
        /** Nobody is there to confirm its end. */
        DELETE_AT_ONCE
    }
}
