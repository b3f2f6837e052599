// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.BucketWatch;
import net.statemesh.cli.store.ProjectBuckets;
import picocli.CommandLine.Mixin;

/** {@code buckets create}. A bucket that gets stuck while the command waits is deleted again. */
final class CreateBucket extends BucketVerb {
    @Mixin
    private final SettingFlags settings = new SettingFlags();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    CreateBucket(Session session) {
        super(session);
    }

    @Override
    int run(ProjectBuckets buckets, Console console) {
        if (!Bucket.isValidName(name)) {
            throw new StateMeshException(
                    BucketErrors.INVALID, "NAME is '" + name + "', but must have " + Bucket.NAME_RULE + ".");
        }
        ObjectNode spec = settings.patch().removeNulls();
        spec.putArray("keys").addPOJO(BucketKey.DEFAULT);
        Optional<BucketView> existing = buckets.all().stream()
                .filter(bucket -> bucket.name().equals(name))
                .findFirst();
        if (existing.isPresent() && existing.get().isDeleted()) {
            throw new StateMeshException(
                    BucketErrors.CONFLICT,
                    "The bucket '" + name + "' is being deleted. Its name is free when the deletion is complete.",
                    Stream.of(existing.get().message())
                            .filter(message -> !message.isEmpty())
                            .toList(),
                    List.of("statemesh buckets info " + name, "choose another name"));
        }
        if (existing.isPresent()) {
            throw new StateMeshException(
                    BucketErrors.CONFLICT,
                    "Project '" + buckets.project() + "' already has a bucket named '" + name + "'.",
                    "statemesh buckets info " + name);
        }
        BucketView bucket = buckets.create(name, spec);
        if (wait.wanted()) {
            bucket = new BucketWatch(buckets, console, name).settled(wait.timeout());
            if (!bucket.isServing()) {
                buckets.api().delete(buckets.path(name));
                new ObjectStates(buckets.api(), buckets.path(), name)
                        .await(
                                Duration.ofSeconds(10),
                                found -> Optional.of(true).filter(_ -> found.isEmpty()));
                throw new StateMeshException(
                        BucketErrors.FAILED,
                        "The bucket '" + name + "' was not created.",
                        List.of(bucket.message()),
                        List.of());
            }
            console.done("created  bucket " + name + " at " + bucket.status().url());
            console.progress("  Next: statemesh buckets keys " + name
                    + " --show default, or statemesh deploy APP --bucket " + name);
        }
        print(bucket);
        return 0;
    }
}
