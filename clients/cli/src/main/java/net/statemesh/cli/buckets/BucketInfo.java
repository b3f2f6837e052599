// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.ProjectBuckets;

/** {@code buckets info}. */
final class BucketInfo extends BucketVerb {
    BucketInfo(Session session) {
        super(session);
    }

    @Override
    int run(ProjectBuckets buckets, Console console) {
        BucketView bucket = buckets.find(name);
        if (print(bucket)) {
            return 0;
        }
        BucketSpec spec = bucket.spec();
        BucketStatus status = bucket.status();
        Facts facts = new Facts(console);
        facts.say("Name", name);
        facts.say("Phase", bucket.phase() + (bucket.message().isEmpty() ? "" : ". " + bucket.message()));
        if (status.wasProvisioned()) {
            facts.say("S3 name", String.valueOf(status.bucketName()));
            facts.say("URL", String.valueOf(status.url()));
            facts.say("Endpoint", String.valueOf(status.endpoint()));
            facts.say("From pods", String.valueOf(status.internalEndpoint()));
            facts.say("Region", String.valueOf(status.region()));
        }
        if (status.backend() == BucketStatus.Backend.EXTERNAL) {
            facts.say("Stored on", "the zone's external S3 cluster");
        } else {
            facts.say("Stored on", "the volume " + ObjectServerNames.NAME);
            facts.say("Objects", bucket.objects() + (spec.maxObjects() == null ? "" : " of " + spec.maxObjects()));
            facts.say("Size", size(bucket) + (spec.quota() == null ? "" : " of " + spec.quota()));
        }
        facts.say(
                "Settings",
                bucket.access()
                        + (spec.versioning() || spec.objectLock() ? ", versioning" : "")
                        + (spec.objectLock() ? ", object lock" : ""));
        facts.say(
                "Keys",
                list(spec.keys().stream().map(key -> key.name() + " (" + BucketView.word(key.permission()) + ")")));
        facts.say(
                "Used by",
                list(buckets.visibleDependents().ofBucket(name).stream().map(Dependent::toString)));
        return 0;
    }

    private static String list(Stream<String> items) {
        String text = items.collect(Collectors.joining(", "));
        return text.isEmpty() ? "-" : text;
    }

    static String size(BucketView bucket) {
        Long bytes = bucket.status().sizeBytes();
        return bytes == null ? "-" : Sizes.binary(bytes);
    }
}
