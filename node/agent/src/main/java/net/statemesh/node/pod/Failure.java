// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import java.time.Duration;
import java.time.Instant;
import net.statemesh.api.Reason;
import net.statemesh.daemon.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * The retry state of a failed action.
 *
 * @param reason a Kubernetes reason such as {@code ErrImagePull}
 * @param count the number of consecutive failures
 */
record Failure(String reason, String message, int count, Instant retryAt) {
    static final String IMAGE_PULL = "ErrImagePull";
    static final String IMAGE_PULL_BACK_OFF = "ImagePullBackOff";
    static final String IMAGE_NEVER_PULL = "ErrImageNeverPull";
    static final String CONFIG = "CreateContainerConfigError";
    static final String CREATE = "CreateContainerError";
    static final String RUN = "RunContainerError";
    static final String SANDBOX = "FailedCreatePodSandBox";
    static final String API_AWAY = "ApiAway";

    private static final Backoff API_BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(8));

    private static final Backoff VOLUME_BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2));

    /** Records another failure of the same action. */
    static Failure after(@Nullable Failure previous, String reason, String message, Instant now) {
        int count = previous == null ? 1 : previous.count + 1;
        Duration pause = reason.equals(Reason.VOLUME_NOT_MOUNTED) || reason.equals(Fence.REASON)
                ? VOLUME_BACKOFF.after(count)
                : Restarts.backOff(count - 1);
        return new Failure(reason, message, count, now.plus(pause));
    }

    /** Records a failed API request. The backoff is short, because an outage ends for all pods at once. */
    static Failure apiAway(@Nullable Failure previous, String message, Instant now) {
        int count = previous == null ? 1 : previous.count + 1;
        return new Failure(API_AWAY, message, count, now.plus(API_BACKOFF.after(count)));
    }

    /** Returns the reason for the status. A repeatedly failed pull shows as backing off between attempts. */
    String shownReason(boolean underWay) {
        return reason.equals(IMAGE_PULL) && count > 1 && !underWay ? IMAGE_PULL_BACK_OFF : reason;
    }
}
