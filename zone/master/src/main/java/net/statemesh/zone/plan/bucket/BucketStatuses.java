// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import java.util.List;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketStatus;
import org.jspecify.annotations.Nullable;

/** Builds the status of a bucket. */
public final class BucketStatuses {
    private BucketStatuses() {}

    /** The size of a bucket. The numbers are null if the backend does not report them. */
    public record Content(
            @Nullable Long sizeBytes, @Nullable Long objects, boolean empty, boolean allowsAnonymous) {
        /** For a private bucket. */
        public Content(@Nullable Long sizeBytes, @Nullable Long objects, boolean empty) {
            this(sizeBytes, objects, empty, false);
        }
    }

    /** For a bucket whose settings and keys are in force. A {@code notice} does not stop it from serving. */
    public static BucketStatus serving(
            Bucket bucket, BucketAddress address, List<IssuedKey> keys, Content content, @Nullable Obstacle notice) {
        return new BucketStatus(
                bucket.isMarkedForDeletion() ? BucketStatus.Phase.TERMINATING : BucketStatus.Phase.READY,
                notice == null ? null : notice.reason(),
                notice == null ? null : notice.message(),
                bucket.getMetadata().getGeneration(),
                bucket.refreshRequest(),
                bucket.state().backend(),
                address.bucketName(),
                address.endpoint(),
                address.internalEndpoint(),
                address.endpoint() + "/" + address.bucketName(),
                address.region(),
                content.sizeBytes(),
                content.objects(),
                content.empty(),
                keys.stream()
                        .filter(key -> key.bucket().equals(bucket.name()))
                        .map(IssuedKey::status)
                        .toList(),
                content.allowsAnonymous(),
                bucket.state().dataId());
    }

    /** Adds that a change waits for dependents, unless the status already says why the bucket does not serve. */
    public static BucketStatus held(Bucket bucket, BucketStatus status, Obstacle notice) {
        boolean serves = status.phase() == BucketStatus.Phase.READY;
        return new BucketStatus(
                bucket.isMarkedForDeletion() ? BucketStatus.Phase.TERMINATING : status.phase(),
                serves ? notice.reason() : status.reason(),
                serves ? notice.message() : status.message(),
                status.observedGeneration(),
                status.refreshed(),
                status.backend(),
                status.bucketName(),
                status.endpoint(),
                status.internalEndpoint(),
                status.url(),
                status.region(),
                status.sizeBytes(),
                status.objects(),
                status.empty(),
                status.keys(),
                status.allowsAnonymous(),
                status.dataId());
    }

    /** For a bucket that does not serve. It keeps its last known address, size and keys. */
    public static BucketStatus blocked(Bucket bucket, Obstacle obstacle) {
        return blocked(bucket, obstacle, bucket.state().backend());
    }

    /** For a new bucket. */
    public static BucketStatus assigned(Bucket bucket, BucketStatus.Backend backend) {
        return blocked(bucket, null, backend);
    }

    private static BucketStatus blocked(
            Bucket bucket, @Nullable Obstacle obstacle, BucketStatus.@Nullable Backend backend) {
        BucketStatus last = bucket.state();
        BucketStatus.Phase phase = last.wasProvisioned() ? BucketStatus.Phase.UNAVAILABLE : BucketStatus.Phase.PENDING;
        return new BucketStatus(
                bucket.isMarkedForDeletion() ? BucketStatus.Phase.TERMINATING : phase,
                obstacle == null ? null : obstacle.reason(),
                obstacle == null ? null : obstacle.message(),
                bucket.getMetadata().getGeneration(),
                bucket.refreshRequest(),
                backend,
                last.bucketName(),
                last.endpoint(),
                last.internalEndpoint(),
                last.url(),
                last.region(),
                last.sizeBytes(),
                last.objects(),
                last.empty(),
                last.keys(),
                last.allowsAnonymous(),
                last.dataId());
    }
}
