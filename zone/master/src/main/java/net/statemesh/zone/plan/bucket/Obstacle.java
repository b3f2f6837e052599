// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import net.statemesh.api.Reason;
import net.statemesh.api.bucket.Bucket;

/**
 * What keeps a bucket from working, or from being deleted.
 *
 * @param reason one of {@link net.statemesh.api.Reason}
 */
public record Obstacle(String reason, String message) {
    public static final Obstacle ERASING = new Obstacle(Reason.DELETING, "The objects are being erased.");

    public static final Obstacle LOCKED = new Obstacle(
            Reason.OBJECTS_LOCKED,
            "Object lock protects some objects, so the bucket is closed and is erased when their protection ends."
                    + " To open it again, repeat the deletion without --force.");

    public static Obstacle notEmpty(Bucket bucket) {
        return new Obstacle(
                Reason.BUCKET_NOT_EMPTY,
                "The bucket still has data, and serves it. Delete its objects, or erase them with: statemesh buckets delete "
                        + bucket.name() + " --force");
    }

    public static Obstacle server(String message) {
        return new Obstacle(Reason.OBJECT_SERVER_UNAVAILABLE, message);
    }

    /** Whether billing has paused the project, so that no object server can run. */
    public boolean isPause() {
        return reason.equals(Reason.OUT_OF_FUNDS) || reason.equals(Reason.SPEND_LIMIT_REACHED);
    }
}
