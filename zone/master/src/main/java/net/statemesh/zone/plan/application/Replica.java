// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.time.Instant;
import net.statemesh.api.application.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * A planner's view of one pod of an application or workload.
 *
 * @param drainingSince when routing to it stopped; null if it is not draining or is already being deleted
 * @param finishedAt when it terminated permanently
 * @param trouble why it is not ready; null if it is ready or only needs time
 */
public record Replica(
        String name,
        String uid,
        String revision,
        @Nullable String node,
        ReplicaState state,
        Instant createdAt,
        @Nullable Instant drainingSince,
        @Nullable Instant finishedAt,
        int restarts,
        @Nullable Trouble trouble) {

    public boolean ready() {
        return state == ReplicaState.READY;
    }

    /** Returns whether it is neither stopping nor failed. */
    public boolean live() {
        return state != ReplicaState.STOPPING && state != ReplicaState.FAILED;
    }
}
