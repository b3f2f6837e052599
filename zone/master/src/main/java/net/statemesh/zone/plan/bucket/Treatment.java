// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import net.statemesh.api.bucket.Bucket;

/** What an object server must do with a bucket. */
public enum Treatment {
    /**
     * The bucket serves requests. So does a deleted one that still has objects, unless {@code deleteObjects} is set.
     */
    SERVE,
    /**
     * The bucket is deleted and looks empty. It stops serving first, so that no upload can arrive before it is erased.
     */
    CLOSE,
    /** The server erases the deleted bucket's data. */
    ERASE,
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
        if (bucket.getSpec().deleteObjects() || "Deleting".equals(stored.state())) {
            return ERASE;
        }
        if (!stored.isEmpty()) {
            return SERVE;
        }
        return "Undeclared".equals(stored.state()) ? ERASE : CLOSE;
    }
}
