// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.bucket;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.bucket.BucketKey.Permission;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.files.FileSystemNames;

/**
 * The buckets that the zone creates for backups and for a file system's blocks. Their service writes with the
 * default key. No other key can write, and no key can set a policy or a lifecycle rule.
 */
public final class ManagedBuckets {
    /** A managed bucket has one of these labels. */
    public static final List<String> LABELS =
            List.of(DatabaseNames.ARCHIVE_LABEL, FileSystemNames.LABEL, Labels.VOLUME_BACKUPS);

    /** Lets the console show the objects of a bucket that has no other key besides the service's. */
    private static final BucketKey READER = new BucketKey("reader", Permission.READ_ONLY, "");

    private ManagedBuckets() {}

    /** Returns a managed bucket as it has to be served, whatever its spec asks for, and any other bucket unchanged. */
    public static Bucket confined(Bucket bucket) {
        if (LABELS.stream().noneMatch(ObjectMetadata.labels(bucket)::containsKey)) {
            return bucket;
        }
        BucketSpec spec = bucket.getSpec();
        List<BucketKey> keys = new ArrayList<>();
        for (BucketKey key : spec.keys()) {
            boolean writes = key.name().equals(BucketKey.DEFAULT.name()) && key.permission() != Permission.READ_ONLY;
            keys.add(new BucketKey(key.name(), writes ? Permission.READ_WRITE : Permission.READ_ONLY, key.nonce()));
        }
        if (keys.stream().noneMatch(key -> key.permission() == Permission.READ_ONLY)) {
            keys.add(READER);
        }
        Bucket copy = new Bucket();
        copy.setMetadata(bucket.getMetadata());
        copy.setSpec(new BucketSpec(
                spec.quota(),
                spec.maxObjects(),
                spec.versioning(),
                spec.objectLock(),
                false,
                keys,
                spec.deleteObjects()));
        copy.setStatus(bucket.getStatus());
        return copy;
    }
}
