// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command for one bucket. */
@Command(mixinStandardHelpOptions = true)
abstract class BucketVerb implements Callable<Integer> {
    final Session session;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the bucket.")
    String name = "";

    @Mixin
    final OutputOption output = new OutputOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    BucketVerb(Session session) {
        this.session = session;
    }

    /** Returns the exit code. */
    abstract int run(ProjectBuckets buckets, Console console);

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            return run(new ProjectBuckets(api, project.name(session)), session.console());
        }
    }

    /** Unless {@code --no-wait} is given, waits until a change is in force, and throws if the bucket is stuck. */
    final BucketView inForce(ProjectBuckets buckets, BucketView changed, WaitOptions wait) {
        if (!wait.wanted()) {
            return changed;
        }
        BucketView bucket = new BucketWatch(buckets, session.console(), name).settled(wait.timeout());
        if (!bucket.isServing()) {
            throw new StateMeshException(
                    BucketErrors.FAILED,
                    "The change of '" + name + "' is stored, but not in force yet.",
                    List.of(bucket.message()),
                    List.of("statemesh buckets info " + name));
        }
        return bucket;
    }

    /** Prints the bucket if the user asked for a document or its name, and returns whether it did. */
    final boolean print(BucketView bucket) {
        return output.print(session.console(), bucket.name(), bucket::document);
    }
}
