// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import java.time.Duration;
import java.util.List;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.deleted.DeletedStores;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.BucketWatch;
import net.statemesh.cli.store.ProjectBuckets;

/** Deletes a bucket. The operation ends when the zone has the request. */
public record BucketDeletion(ProjectBuckets buckets) {
    /**
     * Refuses a bucket with objects, unless the request includes them.
     *
     * @param withObjects whether the bucket may have objects
     * @param timeout for a current report on whether it is empty
     */
    public Operation<BucketView> plan(String name, boolean withObjects, Duration timeout) {
        BucketView bucket = buckets.find(name);
        buckets.api().checkDeletion(buckets.path(name));
        boolean hasStorage = bucket.status().wasProvisioned();
        if (!withObjects && hasStorage && !bucket.isDeleted()) {
            requireEmpty(name, timeout);
        }
        OperationPlan.Builder plan = OperationPlan.asking(
                "Delete the bucket '" + name + "'" + (withObjects ? " with all of its objects?" : "?"));
        if (withObjects && hasStorage) {
            plan.changes("The bucket '" + name + "' is deleted with all of its objects and their versions. They "
                            + Sentences.RECOVERABLE + ".")
                    .costs(Sentences.objectsAreCharged(name));
        } else {
            plan.changes("The empty bucket '" + name + "' is deleted.");
        }
        plan.stops("Its keys and its addresses stop working.");
        new Attachments(buckets.api(), buckets.project()).describeWebsites(name, plan);
        return new Operation<>(plan.build(), _ -> delete(buckets, bucket, withObjects));
    }

    /** Deletes a bucket, and has the zone erase its objects now. */
    static void erase(ProjectBuckets buckets, BucketView bucket, Duration timeout) {
        new BucketWatch(buckets, DeployListener.SILENT, bucket.name()).gone(delete(buckets, bucket, true), timeout);
        new DeletedStores(buckets.api(), buckets.project())
                .purgeRemains(StoreKind.BUCKET, bucket.name(), Sentences.uidOf(bucket.document()));
    }

    private static BucketView delete(ProjectBuckets buckets, BucketView bucket, boolean withObjects) {
        // A flag that an earlier command or a manifest has set must not delete objects.
        BucketView marked = bucket.spec().deleteObjects() == withObjects
                ? bucket
                : buckets.change(bucket.name(), (_, spec) -> spec.put("deleteObjects", withObjects));
        buckets.api().delete(buckets.path(bucket.name()));
        return marked;
    }

    /** The request for a current status is an annotation, and the only write of a plan. */
    private void requireEmpty(String name, Duration timeout) {
        buckets.requestRefresh(name);
        BucketView bucket = new BucketWatch(buckets, DeployListener.SILENT, name).settled(timeout);
        if (!bucket.isServing() || !bucket.status().empty()) {
            throw new StateMeshException(
                    BucketErrors.IN_USE,
                    "The bucket '" + name + "' " + (bucket.isServing() ? "is not empty." : "may not be empty."),
                    List.of(
                            bucket.isServing()
                                    ? "Earlier versions and unfinished uploads also count."
                                    : bucket.message()),
                    List.of("statemesh buckets delete " + name + " --force"));
        }
    }
}
