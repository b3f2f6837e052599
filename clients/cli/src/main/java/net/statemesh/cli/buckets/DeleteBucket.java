// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.BucketDeletion;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.BucketWatch;
import net.statemesh.cli.store.ProjectBuckets;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code buckets delete}. */
final class DeleteBucket extends BucketVerb {
    @Option(names = "--force", description = "Also delete all objects and versions. They can be restored for 7 days.")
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
        Operation<BucketView> deletion = new BucketDeletion(buckets).plan(name, force, wait.timeout());
        if (!confirmation.given(session, deletion.plan())) {
            return 1;
        }
        BucketView deleted = deletion.run(console);
        if (wait.wanted()) {
            new BucketWatch(buckets, console, name).gone(deleted, wait.timeout());
        }
        console.done((wait.wanted() ? "deleted  bucket " : "deleting bucket ") + name);
        print(deleted);
        return 0;
    }
}
