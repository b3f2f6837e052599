// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import java.util.List;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.dependents.Dependent;

/**
 * What keeps a bucket or a database from working, or from being deleted.
 *
 * @param reason one of {@link net.statemesh.api.Reason}
 */
public record Obstacle(String reason, String message) {
    public static final Obstacle CLOSING =
            new Obstacle(Reason.DELETING, "The keys and the public access are being revoked.");

    public static final Obstacle SUSPENDED =
            new Obstacle(Reason.PROJECT_SUSPENDED, "The zone's administrator has suspended the project.");

    public static final Obstacle NO_PROJECT = new Obstacle(
            Reason.INVALID, "The namespace is not a project. Create one with: statemesh projects create NAME");

    public static final Obstacle POLICY_KEY_MISSING = new Obstacle(
            Reason.POLICY_KEY_MISSING,
            "The bucket's policy has a Deny statement for an access key ID that no longer exists. It does not apply to"
                    + " a new key with the same name, so update the policy.");

    /** The argument {@code change} is the start of a sentence that says what waits. */
    public static Obstacle inUse(String change, List<Dependent> users) {
        return new Obstacle(Reason.IN_USE, change + " once these no longer use it: " + Dependent.summary(users) + ".");
    }

    public static Obstacle notEmpty(Bucket bucket) {
        return new Obstacle(
                Reason.BUCKET_NOT_EMPTY,
                "The bucket still has data, and serves it. Delete its objects, or delete them with it: statemesh buckets delete "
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
