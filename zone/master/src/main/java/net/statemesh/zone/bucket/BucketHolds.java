// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.zone.plan.bucket.Obstacle;

/**
 * Postpones the deletion of a project's buckets, and changes of their keys, while those would break dependents. Key
 * changes wait only in buckets that hold a file system, and a leaked key can be exempt. The backends get each Bucket as
 * it has to be served, and so need not know about this. Not thread-safe.
 */
final class BucketHolds {
    /** Differs from the spec's nonce, so that the deletion of a key's Secret remains a pending rotation. */
    private static final String DELETED_SECRET = "secret-was-deleted";

    /** A Bucket as it is stored, and what waits. */
    record Hold(Bucket stored, Obstacle notice) {}

    private final Map<String, Hold> holds = new HashMap<>();

    Optional<Hold> of(Bucket bucket) {
        return Optional.ofNullable(holds.get(bucket.name()));
    }

    boolean isEmpty() {
        return holds.isEmpty();
    }

    void clear() {
        holds.clear();
    }

    /** Returns the bucket, or a copy without the changes that have to wait. */
    Bucket apply(KubernetesClient client, Bucket bucket, Dependents dependents) {
        String reason = bucket.state().reason();
        if (!bucket.state().wasProvisioned()
                || Reason.DELETING.equals(reason)
                || Reason.OBJECTS_LOCKED.equals(reason)) {
            return bucket;
        }
        List<Obstacle> notices = new ArrayList<>();
        if (bucket.isMarkedForDeletion()) {
            List<Dependent> users = dependents.ofBucket(bucket.name());
            if (!users.isEmpty()) {
                notices.add(Obstacle.inUse("The bucket is deleted", users));
            }
        }
        List<BucketKey> keys = new ArrayList<>(bucket.getSpec().keys());
        if (!dependents.fileSystemsIn(bucket.name()).isEmpty()) {
            KeySecrets secrets = new KeySecrets(client, bucket.getMetadata().getNamespace());
            for (BucketStatus.Key issued : bucket.state().keys()) {
                Optional<String> nonce = secrets.nonce(bucket, issued.name());
                boolean isKept = bucket.getSpec().key(issued.name()).isPresent();
                // The status can still list a key whose revocation has deleted its Secret. That key must not return.
                if ((nonce.isEmpty() && !isKept)
                        || (secrets.isLeaked(bucket, issued.name())
                                && dependents.allowsForcedChange(bucket.name(), issued.name(), isKept))) {
                    continue;
                }
                BucketKey inForce = new BucketKey(issued.name(), issued.permission(), nonce.orElse(DELETED_SECRET));
                List<Dependent> broken = brokenByChange(bucket, inForce, dependents);
                if (!broken.isEmpty()
                        && (nonce.isPresent() || secrets.restore(bucket, inForce, issued.accessKeyId(), broken))) {
                    keys.removeIf(key -> key.name().equals(issued.name()));
                    keys.add(inForce);
                    notices.add(Obstacle.inUse("The key '" + issued.name() + "' stays valid, and is changed", broken));
                }
            }
        }
        if (notices.isEmpty()) {
            return bucket;
        }
        holds.put(bucket.name(), new Hold(bucket, notices.getFirst()));
        return serving(bucket, keys);
    }

    private static List<Dependent> brokenByChange(Bucket bucket, BucketKey inForce, Dependents dependents) {
        Optional<BucketKey> asCapable = bucket.getSpec()
                .key(inForce.name())
                .filter(key -> key.permission() != BucketKey.Permission.READ_ONLY
                        || inForce.permission() == BucketKey.Permission.READ_ONLY);
        return asCapable.filter(key -> key.nonce().equals(inForce.nonce())).isPresent()
                ? List.of()
                : dependents.brokenByKeyChange(bucket.name(), inForce.name(), asCapable.isPresent());
    }

    private static Bucket serving(Bucket stored, List<BucketKey> keys) {
        BucketSpec spec = stored.getSpec();
        Bucket copy = new Bucket();
        copy.setMetadata(stored.getMetadata().edit().withDeletionTimestamp(null).build());
        copy.setSpec(new BucketSpec(
                spec.quota(),
                spec.maxObjects(),
                spec.versioning(),
                spec.objectLock(),
                spec.publicRead(),
                keys,
                spec.deleteObjects()));
        copy.setStatus(stored.getStatus());
        return copy;
    }
}
