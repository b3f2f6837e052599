// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.ProjectBuckets;
import picocli.CommandLine.Mixin;

/** {@code buckets update}. */
final class UpdateBucket extends BucketVerb {
    @Mixin
    private final SettingFlags settings = new SettingFlags();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    UpdateBucket(Session session) {
        super(session);
    }

    @Override
    int run(ProjectBuckets buckets, Console console) {
        ObjectNode patch = settings.patch();
        if (patch.isEmpty()) {
            throw new StateMeshException(CliErrors.USAGE, "No setting was given.", "statemesh buckets update --help");
        }
        BucketView changed = buckets.change(name, (current, spec) -> {
            boolean setsQuota = patch.hasNonNull("quota") || patch.hasNonNull("maxObjects");
            if (setsQuota && current.status().backend() == BucketStatus.Backend.EXTERNAL) {
                throw new StateMeshException(
                        BucketErrors.INVALID,
                        "The bucket '" + name
                                + "' is on an external S3 cluster, where the zone cannot enforce a quota.");
            }
            spec.setAll(patch);
        });
        boolean isClosed = !changed.spec().publicRead();
        if (wait.wanted() && isClosed) {
            // An unchanged spec causes no new status, and the last one may be older than a policy or an ACL.
            buckets.requestRefresh(name);
        }
        BucketView bucket = inForce(buckets, changed, wait);
        console.done("updated  bucket " + name);
        if (wait.wanted() && bucket.status().allowsAnonymous() && isClosed) {
            console.progress("  ! The bucket is still public, because its policy or an ACL allows requests without a"
                    + " key. An admin key can change those.");
        } else if (!wait.wanted() && isClosed && patch.has("publicRead")) {
            console.progress(
                    "  ! A policy or an ACL can keep the bucket public. To check, run: statemesh buckets info " + name);
        }
        print(bucket);
        return 0;
    }
}
