// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import java.time.Duration;
import java.time.Instant;
import net.statemesh.daemon.Backoff;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.Labels;

/**
 * Computes the restart backoff of containers. The step counts consecutive quick exits. It is stored in a container
 * annotation, so it survives agent restarts.
 */
final class Restarts {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(5));
    private static final Duration LIVED_LONG = Duration.ofMinutes(10);
    private static final int MAX_STEP = 16;

    private Restarts() {}

    /** Returns the step of the replacement. A long run resets it. */
    static int nextStep(ContainerView ended) {
        return ended.lifetime().compareTo(LIVED_LONG) >= 0 ? 1 : Math.min(step(ended) + 1, MAX_STEP);
    }

    /** Returns when the exited container may restart. */
    static Instant dueAt(ContainerView ended) {
        Instant end = ended.finishedAt().equals(Instant.EPOCH) ? ended.createdAt() : ended.finishedAt();
        return end.plus(delay(nextStep(ended)));
    }

    /** The first restart is immediate. The second waits 10 s, and the delay then doubles up to 5 minutes. */
    static Duration delay(int step) {
        return step <= 1 ? Duration.ZERO : backOff(step - 2);
    }

    /** Returns 10 s doubled {@code count} times, up to 5 minutes. */
    static Duration backOff(int count) {
        return BACKOFF.after(count + 1);
    }

    private static int step(ContainerView container) {
        try {
            return Math.max(0, Integer.parseInt(container.annotations().getOrDefault(Labels.RESTART_STEP, "0")));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
