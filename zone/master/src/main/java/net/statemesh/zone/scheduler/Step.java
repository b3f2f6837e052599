// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.List;

/** A scheduling result to write. */
public sealed interface Step {
    record Choice(PodRequest pod, Decision decision) {}

    /** Binds one pod or a gang, whose capacity is already reserved. */
    record Bind(List<Choice> choices) implements Step {}

    /**
     * Reports pods as unschedulable.
     *
     * @param decision the failed decision, whose preemption, if any, must be carried out
     * @param reason one of {@link net.statemesh.api.Reason}
     * @param message the explanation for users
     */
    record Wait(List<PodRequest> pods, Decision decision, String reason, String message) implements Step {}
}
