// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import net.statemesh.api.bucket.Bucket;

/** What an object server must do with a bucket. */
public enum Treatment {
    /**
     * The bucket serves requests. So does a deleted one that still has objects, unless {@code deleteObjects} is set.
     */
    SERVE,
    /** The bucket is deleted, and its keys and public access end before the Bucket goes. */
    CLOSE,
    /** The deleted bucket is closed, and a DeletedStore takes its data over. */
    KEEP,
    /** The server has nothing of the deleted bucket, so the Bucket can go. */
    RELEASE;

    public static Treatment of(Bucket bucket, ServerReport report) {
        if (!bucket.isMarkedForDeletion()) {
            return SERVE;
        }
        ServerReport.StoredBucket stored = report.of(bucket).orElse(null);
        if (stored == null) {
            return RELEASE;
        }
        if (stored.isBeingErased()) {
            return CLOSE;
        }
        if (!stored.isEmpty() && !bucket.getSpec().deleteObjects()) {
            return SERVE;
        }
        return stored.isActive() ? CLOSE : KEEP;
    }
}
