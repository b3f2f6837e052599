// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.deleted.Retention;
import net.statemesh.zone.plan.bucket.BucketStatuses;
import net.statemesh.zone.plan.bucket.Credentials;
import net.statemesh.zone.plan.bucket.ExternalPolicies;
import net.statemesh.zone.plan.bucket.IssuedKey;
import net.statemesh.zone.plan.bucket.Obstacle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Maintains buckets on the administrator's S3 cluster. Each key is an IAM user whose policy names one bucket. A deleted
 * bucket is closed, and keeps its objects until its DeletedStore is erased. {@code writer.release} removes the finalizer, and
 * {@code block} reports a problem.
 */
record ExternalBuckets(BucketWriter writer) {
    /** Bounds one pass, so that a large bucket does not hold up the project's other buckets. */
    private static final int MAX_ERASED_PAGES = 20;

    private static final Obstacle MISSING = new Obstacle(
            Reason.BUCKET_DATA_MISSING,
            "The external S3 cluster no longer has this bucket. Ask the zone's administrator.");

    private static final Obstacle NO_QUOTAS = new Obstacle(
            Reason.INVALID,
            "This zone keeps buckets on an external S3 cluster, where it cannot enforce quota or maxObjects.");

    private static final Logger LOG = LoggerFactory.getLogger(ExternalBuckets.class);

    @FunctionalInterface
    private interface Step {
        boolean run(ExternalCluster cluster);
    }

    /** Returns false if a bucket needs another pass soon. */
    boolean reconcile(String project, List<Bucket> buckets) {
        KeySecrets secrets = new KeySecrets(writer.client(), project);
        boolean isSettled = true;
        for (Bucket bucket : buckets) {
            if (bucket.isMarkedForDeletion()) {
                isSettled &= attempt(bucket, cluster -> delete(cluster, bucket, secrets));
            } else if (!isCurrent(bucket, secrets)) {
                isSettled &= attempt(bucket, cluster -> provision(cluster, bucket, secrets));
            }
        }
        return isSettled;
    }

    /**
     * Revokes the keys of a deleted project's bucket. Objects stay for the administrator, unless the bucket has none.
     */
    void abandon(Bucket bucket) {
        attempt(bucket, cluster -> {
            String name = ExternalPolicies.bucketName(bucket);
            revoke(cluster, bucket, knownKeys(bucket));
            if (cluster.exists(name)) {
                if (cluster.isEmpty(name)) {
                    cluster.delete(name);
                } else {
                    cluster.configure(name, BucketSpec.of(false));
                    LOG.warn(
                            "event=external-bucket-kept project={} bucket={}",
                            bucket.getMetadata().getNamespace(),
                            name);
                }
            }
            writer.release(bucket);
            return true;
        });
    }

    /** Closes buckets to their keys and to the public. Returns false if one needs another pass soon. */
    boolean suspend(List<Bucket> buckets) {
        IdentityHashMap<Bucket, Obstacle> outcomes = new IdentityHashMap<>();
        for (Bucket bucket : buckets) {
            outcomes.put(bucket, Obstacle.SUSPENDED);
            attempt(
                    bucket,
                    cluster -> {
                        knownKeys(bucket)
                                .distinct()
                                .forEach(key -> cluster.suspend(ExternalPolicies.userName(bucket, key)));
                        cluster.configure(ExternalPolicies.bucketName(bucket), BucketSpec.of(false));
                        return true;
                    },
                    outcomes::put);
        }
        // These writes come last, because an owner can make them conflict.
        outcomes.forEach(writer::block);
        return outcomes.values().stream().allMatch(Obstacle.SUSPENDED::equals);
    }

    private boolean isCurrent(Bucket bucket, KeySecrets secrets) {
        BucketStatus status = bucket.state();
        boolean isAsReported = writer.holds()
                .of(bucket)
                .map(hold -> hold.notice().message().equals(status.message()))
                .orElse(status.phase() == BucketStatus.Phase.READY && !Reason.IN_USE.equals(status.reason()));
        return isAsReported
                && status.observedGeneration().equals(bucket.getMetadata().getGeneration())
                && Objects.equals(status.refreshed(), bucket.refreshRequest())
                && bucket.getSpec().keys().stream()
                        .allMatch(key -> secrets.current(bucket, key).isPresent());
    }

    private boolean attempt(Bucket bucket, Step step) {
        return attempt(bucket, step, writer::block);
    }

    private boolean attempt(Bucket bucket, Step step, BiConsumer<Bucket, Obstacle> failed) {
        String problem;
        try (ExternalCluster cluster = new ExternalCluster(ExternalSettings.read(writer.client()))) {
            return step.run(cluster);
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        } catch (SdkException e) {
            problem = ExternalCluster.describe(e);
            if (!String.valueOf(bucket.state().message()).startsWith(problem)) {
                LOG.warn("event=external-store-failed bucket={} cause={}", ObjectKey.of(bucket), e.toString());
            }
        }
        failed.accept(bucket, new Obstacle(Reason.EXTERNAL_STORE_FAILED, problem + " Ask the zone's administrator."));
        return false;
    }

    private boolean provision(ExternalCluster cluster, Bucket bucket, KeySecrets secrets) {
        String name = ExternalPolicies.bucketName(bucket);
        BucketSpec spec = bucket.getSpec();
        boolean hasQuota = spec.quota() != null || spec.maxObjects() != null;
        if (hasQuota && !bucket.state().wasProvisioned()) {
            writer.block(bucket, NO_QUOTAS);
            return true;
        }
        if (!cluster.exists(name)) {
            if (bucket.state().wasProvisioned()) {
                writer.block(bucket, MISSING);
                return true;
            }
            cluster.create(name, spec.objectLock());
        }
        serve(cluster, bucket, secrets, hasQuota ? NO_QUOTAS : null);
        return true;
    }

    private void serve(ExternalCluster cluster, Bucket bucket, KeySecrets secrets, @Nullable Obstacle notice) {
        String name = ExternalPolicies.bucketName(bucket);
        BucketSpec spec = bucket.getSpec();
        revoke(
                cluster,
                bucket,
                Stream.concat(knownKeys(bucket), secrets.keyNames(bucket))
                        .filter(key -> spec.key(key).isEmpty()));
        secrets.deleteRevoked(bucket);
        List<IssuedKey> keys = new ArrayList<>();
        for (BucketKey key : spec.keys()) {
            Credentials credentials = cluster.authorize(
                    ExternalPolicies.userName(bucket, key.name()),
                    ExternalPolicies.ofKey(name, key.permission()),
                    secrets.current(bucket, key));
            keys.add(writer.issue(secrets, bucket, key, credentials, cluster.address(name)));
        }
        cluster.configure(name, spec);
        BucketStatuses.Content content =
                new BucketStatuses.Content(null, null, cluster.isEmpty(name), spec.publicRead());
        writer.report(bucket, BucketStatuses.serving(bucket, cluster.address(name), keys, content, notice));
    }

    private boolean delete(ExternalCluster cluster, Bucket bucket, KeySecrets secrets) {
        String name = ExternalPolicies.bucketName(bucket);
        boolean exists = cluster.exists(name);
        if (exists && !bucket.getSpec().deleteObjects() && !cluster.isEmpty(name)) {
            serve(cluster, bucket, secrets, Obstacle.notEmpty(bucket));
            return true;
        }
        Bucket confirmed = writer.confirmDeletion(bucket);
        revoke(cluster, bucket, Stream.concat(knownKeys(bucket), secrets.keyNames(bucket)));
        if (exists && bucket.state().wasProvisioned()) {
            cluster.configure(name, BucketSpec.of(false));
            writer.keep(confirmed, null);
            return true;
        }
        if (exists && cluster.isEmpty(name)) {
            cluster.delete(name);
        }
        writer.release(confirmed);
        return true;
    }

    /** Returns false if the bucket needs another pass soon. */
    boolean erase(DeletedBucket deleted) {
        String name = ExternalPolicies.bucketName(deleted.bucket());
        Retention retention = writer.retention();
        return attempt(
                deleted.bucket(),
                cluster -> {
                    boolean exists = cluster.exists(name);
                    for (int pages = 0; exists && !cluster.isEmpty(name); pages++) {
                        if (pages == MAX_ERASED_PAGES) {
                            return false;
                        }
                        if (!cluster.eraseSome(name)) {
                            retention.postponeForLock(deleted.store());
                            return true;
                        }
                    }
                    if (exists) {
                        cluster.delete(name);
                    }
                    retention.forget(deleted.store());
                    return true;
                },
                (_, obstacle) -> retention.explain(deleted.store(), obstacle.message()));
    }

    private static Stream<String> knownKeys(Bucket bucket) {
        return Stream.concat(
                bucket.getSpec().keys().stream().map(BucketKey::name),
                bucket.state().keys().stream().map(BucketStatus.Key::name));
    }

    /** The owner can create Secrets with any name, so names that no key can have are skipped. */
    private static void revoke(ExternalCluster cluster, Bucket bucket, Stream<String> keys) {
        keys.distinct()
                .filter(key -> key.matches(BucketKey.NAME_PATTERN))
                .forEach(key -> cluster.revoke(ExternalPolicies.userName(bucket, key)));
    }
}
