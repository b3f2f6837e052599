// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import java.util.List;
import java.util.Map;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.Absent;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketSpec;

/**
 * The buckets and keys of an object server, in the form of its admin API. The server identifies a bucket's data by
 * {@code uid}, which is {@link Bucket#dataId}.
 */
public record ServerDeclaration(
        long generation,
        String region,
        List<String> domains,
        List<Entry> buckets,
        List<Key> keys,
        List<String> deleted) {
    public static final String REGION = "us-east-1";

    /** A bucket that serves. A quota of 0 means none. */
    public record Entry(
            String name,
            String uid,
            long quotaBytes,
            long quotaObjects,
            boolean versioning,
            boolean objectLock,
            boolean publicRead) {}

    /** An access key with its permission for each bucket. */
    public record Key(String accessKeyId, String secretAccessKey, Map<String, String> buckets) {
        @Override
        public String toString() {
            return "Key[" + accessKeyId + "]";
        }
    }

    /**
     * Returns the declaration for the server's current generation.
     *
     * @param erased the deleted buckets whose time is over
     */
    public static ServerDeclaration of(
            String host, List<Bucket> buckets, List<IssuedKey> keys, List<Bucket> erased, ServerReport report) {
        List<Entry> served = buckets.stream()
                .filter(bucket -> Treatment.of(bucket, report) == Treatment.SERVE)
                .map(ServerDeclaration::entry)
                .toList();
        return new ServerDeclaration(
                report.generation(),
                REGION,
                List.of(host),
                served,
                keys.stream()
                        .filter(key ->
                                served.stream().anyMatch(entry -> entry.name().equals(key.bucket())))
                        .map(ServerDeclaration::key)
                        .toList(),
                erased.stream()
                        .filter(bucket -> report.of(bucket).isPresent())
                        .map(Bucket::dataId)
                        .toList());
    }

    /** The server ignores a declaration of an earlier generation, such as a late one from a former leader. */
    public ServerDeclaration next() {
        return new ServerDeclaration(generation + 1, region, domains, buckets, keys, deleted);
    }

    private static Entry entry(Bucket bucket) {
        BucketSpec spec = bucket.getSpec();
        return new Entry(
                bucket.name(),
                bucket.dataId(),
                spec.quota() == null ? 0 : Math.max(1, Quantities.bytes(spec.quota())),
                Absent.or(spec.maxObjects(), 0L),
                spec.versioning(),
                spec.objectLock(),
                spec.publicRead());
    }

    private static Key key(IssuedKey issued) {
        String permission = switch (issued.key().permission()) {
            case READ_ONLY -> "read";
            case READ_WRITE -> "write";
            case ADMIN -> "admin";
        };
        return new Key(
                issued.credentials().accessKeyId(),
                issued.credentials().secretAccessKey(),
                Map.of(issued.bucket(), permission));
    }
}
