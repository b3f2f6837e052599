// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.BucketWatch;
import net.statemesh.cli.store.ProjectBuckets;
import picocli.CommandLine.Parameters;

/** A command for one bucket. */
abstract class BucketVerb extends ProjectVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the bucket.")
    String name = "";

    BucketVerb(Session session) {
        super(session);
    }

    /** Returns the exit code. */
    abstract int run(ProjectBuckets buckets, Console console);

    @Override
    protected final int runIn(ApiClient api, String project) {
        return run(new ProjectBuckets(api, project), session.console());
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
