// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketStatus;

/** The names of the backups that the zone makes by default: of Redis databases, and of the volumes of templates. */
public final class ZoneBackups {
    /** The number of daily backups that an application's volume keeps. */
    public static final int KEPT = 7;

    private static final int MAX_BUCKET_NAME_LENGTH = 40;

    private ZoneBackups() {}

    /** Returns why the zone cannot provide a bucket, as in a zone without object storage. One that is merely starting has no obstacle. */
    public static Optional<String> obstacle(Bucket bucket) {
        BucketStatus status = bucket.state();
        return Optional.ofNullable(status.message())
                .filter(_ -> !status.wasProvisioned()
                        && Stream.of(Reason.IMAGE_PULL_FAILED, Reason.QUOTA_EXCEEDED, Reason.INVALID)
                                .anyMatch(reason -> reason.equals(status.reason())));
    }

    /** Returns the name of the Bucket for an application's volume. That of a Redis database is its archive. */
    public static String bucket(String claim) {
        return "backup-"
                + Hostnames.shortened(claim, MAX_BUCKET_NAME_LENGTH - "backup-".length())
                        .replaceAll("[-.]+", "-");
    }
}
