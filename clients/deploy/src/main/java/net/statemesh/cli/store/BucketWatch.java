// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.operation.DeployListener;

/** Waits for a bucket, and shows what it waits for. A timeout throws. */
public final class BucketWatch {
    private final ProjectBuckets buckets;
    private final DeployListener listener;
    private final String name;
    private String shown = "";

    public BucketWatch(ProjectBuckets buckets, DeployListener listener, String name) {
        this.buckets = buckets;
        this.listener = listener;
        this.name = name;
    }

    /**
     * Returns the bucket once its spec is in force or it is stuck, so callers must check {@link BucketView#isServing}.
     */
    public BucketView settled(Duration timeout) {
        return await(
                timeout,
                found -> Optional.of(found.orElseGet(() -> buckets.find(name)))
                        .filter(bucket -> bucket.isObserved() && (bucket.isServing() || isStuck(bucket))));
    }

    /** Returns once the Bucket is gone, and fails if it has to stay. */
    public void gone(BucketView deleted, Duration timeout) {
        JsonNode uid = deleted.document().at("/metadata/uid");
        await(timeout, found -> {
            BucketView bucket = found.filter(
                            it -> it.document().at("/metadata/uid").equals(uid))
                    .orElse(null);
            if (bucket != null
                    && bucket.status().phase() == BucketStatus.Phase.TERMINATING
                    // The last pods of a workload that no longer uses the bucket may still be stopping.
                    && !bucket.hasReason(Reason.IN_USE)
                    && bucket.isObserved()
                    && (bucket.isServing() || isStuck(bucket))) {
                throw new StateMeshException(
                        BucketErrors.IN_USE,
                        "The bucket '" + name + "' is marked for deletion, but stays for now.",
                        List.of(bucket.message()),
                        List.of("statemesh buckets info " + name));
            }
            return Optional.of(true).filter(_ -> bucket == null);
        });
    }

    private static boolean isStuck(BucketView bucket) {
        return bucket.hasReason(
                Reason.INVALID,
                Reason.QUOTA_EXCEEDED,
                Reason.BEYOND_SPEND_LIMIT,
                Reason.PROJECT_SUSPENDED,
                Reason.OUT_OF_FUNDS,
                Reason.SPEND_LIMIT_REACHED,
                Reason.BUCKET_DATA_MISSING,
                Reason.OBJECTS_LOCKED,
                Reason.EXTERNAL_STORE_FAILED);
    }

    private <T> T await(Duration timeout, Function<Optional<BucketView>, Optional<T>> judge) {
        return new ObjectStates(buckets.api(), buckets.path(), name)
                .await(timeout, found -> {
                    Optional<BucketView> bucket = found.map(BucketView::new);
                    Optional<T> result = judge.apply(bucket);
                    bucket.filter(it -> result.isEmpty() && it.isObserved()).ifPresent(this::show);
                    return result;
                })
                .orElseThrow(() -> new StateMeshException(
                        BucketErrors.TIMEOUT,
                        "The bucket '" + name + "' is not in the requested state after " + timeout.toSeconds()
                                + " s. The zone keeps trying.",
                        shown.isEmpty() ? List.of() : List.of(shown),
                        List.of("statemesh buckets info " + name, "statemesh explain " + ObjectServerNames.NAME)));
    }

    private void show(BucketView bucket) {
        if (!bucket.message().isEmpty() && !bucket.message().equals(shown)) {
            shown = bucket.message();
            listener.progress("  " + shown);
        }
    }
}
