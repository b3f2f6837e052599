// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.zone.deleted.Retention;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactFinalizers;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.plan.bucket.BucketAddress;
import net.statemesh.zone.plan.bucket.BucketStatuses;
import net.statemesh.zone.plan.bucket.Credentials;
import net.statemesh.zone.plan.bucket.IssuedKey;
import net.statemesh.zone.plan.bucket.Obstacle;
import org.jspecify.annotations.Nullable;

/** Writes the status and the finalizer of buckets. A write to a Bucket fails if it has changed since it was read. */
record BucketWriter(KubernetesClient client, EventRecorder events, Retention retention, BucketHolds holds) {
    /** Adds the finalizer, and records the backend. */
    Bucket admit(Bucket bucket, BucketStatus.Backend backend) {
        return write(hold(bucket), BucketStatuses.assigned(bucket, backend));
    }

    /** Adds the finalizer if it is missing. A client may have removed it. */
    Bucket hold(Bucket bucket) {
        return ExactFinalizers.add(client, bucket, Bucket.FINALIZER);
    }

    /** Removes the finalizer, which completes the Bucket's deletion. */
    void release(Bucket bucket) {
        ExactFinalizers.remove(client, bucket, Bucket.FINALIZER);
    }

    /** Completes the deletion of a closed bucket whose objects stay, on the given volume if the zone stores them. */
    void keep(Bucket bucket, @Nullable PersistentVolumeClaim claim) {
        Bucket confirmed = confirmDeletion(bucket);
        retention.keep(confirmed, claim, null, null);
        release(confirmed);
    }

    Bucket assignDataId(Bucket bucket, String id) {
        return write(bucket, bucket.state().withDataId(id));
    }

    /** Reports in the status why the bucket does not serve. */
    void block(Bucket bucket, Obstacle obstacle) {
        report(bucket, BucketStatuses.blocked(bucket, obstacle));
    }

    void report(Bucket served, BucketStatus observed) {
        Optional<BucketHolds.Hold> hold = holds.of(served);
        Bucket bucket = hold.map(BucketHolds.Hold::stored).orElse(served);
        BucketStatus status = hold.map(held -> BucketStatuses.held(bucket, observed, held.notice()))
                .orElse(observed);
        if (status.equals(bucket.getStatus())) {
            return;
        }
        write(bucket, status);
        String reason = status.reason();
        if (status.wasProvisioned()
                && reason != null
                && !reason.equals(bucket.state().reason())) {
            events.record(bucket, EventRecorder.WARNING, reason, String.valueOf(status.message()));
        }
    }

    /** Stores a key's credentials, and records a warning if they replace those of a deleted Secret. */
    IssuedKey issue(KeySecrets secrets, Bucket bucket, BucketKey key, Credentials credentials, BucketAddress address) {
        IssuedKey issued = secrets.store(bucket, key, credentials, address);
        if (secrets.isLost(bucket, key)) {
            events.record(
                    bucket,
                    EventRecorder.WARNING,
                    Reason.KEY_ROTATED,
                    "The Secret " + BucketSecret.name(bucket.name(), key.name()) + " was missing, so the key '"
                            + key.name() + "' was rotated. Restart the workloads that use it.");
        }
        return issued;
    }

    /**
     * Call this before closing a deleted bucket. The write proves that this master leads, and that it has seen the latest
     * Bucket. From then on, nothing holds up the deletion.
     */
    Bucket confirmDeletion(Bucket bucket) {
        return write(bucket, BucketStatuses.blocked(bucket, Obstacle.CLOSING));
    }

    private Bucket write(Bucket bucket, BucketStatus status) {
        return ExactStatus.write(client, Bucket::new, bucket, status);
    }
}
