// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import java.time.Duration;

/** How a task of the {@link VolumeController} has ended. */
enum Outcome {
    DONE,
    WAITS_FOR_NODES,
    /** Each attempt reads the index of the backup, and the bucket's owner may pay for every request. */
    RESTORE_WAITS_FOR_NODES,
    FAILED;

    /** Returns the time for which the task does not run again. */
    Duration pause() {
        return switch (this) {
            case DONE -> Duration.ZERO;
            case WAITS_FOR_NODES -> Duration.ofMillis(500);
            case RESTORE_WAITS_FOR_NODES, FAILED -> Duration.ofSeconds(5);
        };
    }
}
