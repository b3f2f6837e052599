// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;

/** The verbs of {@code buckets}. */
public final class BucketCommands {
    private BucketCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "buckets",
                "Create and manage S3 buckets.",
                leaf("create", "Create a bucket with a read-write access key.", CreateBucket::new),
                leaf("list", "List the buckets of a project.", ListBuckets::new),
                leaf("info", "Show the addresses, size and settings of a bucket.", BucketInfo::new),
                leaf("update", "Change the quota or the settings of a bucket.", UpdateBucket::new),
                leaf("keys", "List, show, create, rotate or revoke access keys.", BucketKeys::new),
                leaf("delete", "Delete a bucket.", DeleteBucket::new));
    }
}
