// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import java.util.List;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.BucketWatch;
import net.statemesh.cli.store.ProjectBuckets;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code buckets delete}. */
final class DeleteBucket extends BucketVerb {
    @Option(names = "--force", description = "Also erase all objects and versions. This cannot be undone.")
    private boolean force;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    DeleteBucket(Session session) {
        super(session);
    }

    @Override
    int run(ProjectBuckets buckets, Console console) {
        BucketView bucket = buckets.find(name);
        requireUnused(buckets);
        if (!force && bucket.status().wasProvisioned() && !bucket.isDeleted()) {
            requireEmpty(buckets, console);
        }
        String contents = bucket.status().objects() == null ? "" : " (" + bucket.objects() + ", " + BucketInfo.size(bucket) + ")";
        if (!confirmation.given(
                session,
                "Delete the bucket '" + name + "'" + (force ? " and erase all of its objects" + contents : "") + "?")) {
            return 1;
        }
        // Without --force, a flag that an earlier command or a manifest has set must not erase anything.
        BucketView marked = bucket.spec().deleteObjects() == force
                ? bucket
                : buckets.change(name, (_, spec) -> spec.put("deleteObjects", force));
        buckets.api().delete(buckets.path(name));
        if (wait.wanted()) {
            new BucketWatch(buckets, console, name).gone(marked, wait.timeout());
        }
        console.done((wait.wanted() ? "deleted  bucket " : "deleting bucket ") + name);
        print(marked);
        return 0;
    }

    private void requireUnused(ProjectBuckets buckets) {
        List<Dependent> users = buckets.dependents().ofBucket(name);
        if (users.isEmpty()) {
            return;
        }
        Dependent user = users.getFirst();
        if (user.kind() == Dependent.Kind.DATABASE) {
            throw new StateMeshException(
                    BucketErrors.IN_USE,
                    "The database '" + user.name() + "' needs the backups in the bucket '" + name + "'.",
                    "statemesh databases delete " + user.name());
        }
        boolean isFileSystem = user.kind() == Dependent.Kind.FILE_SYSTEM;
        String detach = user.kind() == Dependent.Kind.APPLICATION
                ? "statemesh deploy " + user.name() + " --bucket ''"
                : "delete " + user + ", or remove its reference to the bucket's Secret";
        throw new StateMeshException(
                BucketErrors.IN_USE,
                isFileSystem
                        ? "The bucket '" + name + "' holds the file system '" + user.name() + "'."
                        : "Workloads use the bucket '" + name + "'.",
                users.stream().map(Dependent::toString).toList(),
                List.of(isFileSystem ? "statemesh files delete " + user.name() : detach));
    }

    private void requireEmpty(ProjectBuckets buckets, Console console) {
        buckets.requestRefresh(name);
        BucketView bucket = new BucketWatch(buckets, console, name).settled(wait.timeout());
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
