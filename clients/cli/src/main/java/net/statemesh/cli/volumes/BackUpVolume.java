// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.UUID;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code volumes backup}. */
final class BackUpVolume extends VolumeVerb {
    @Parameters(paramLabel = "NAME", description = "Name of the volume.")
    private String name = "";

    @Option(
            names = "--to",
            paramLabel = "URL",
            description =
                    "s3://BUCKET/FOLDER or https://HOST/BUCKET/FOLDER; else where the last one went." + BucketKeys.HELP)
    private @Nullable String to;

    @Option(names = "--keep", paramLabel = "N", description = "How many backups stay (default: 7).")
    private @Nullable Integer keep;

    @Option(names = "--off", description = "Make no more backups; those in the bucket stay.")
    private boolean off;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    BackUpVolume(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        if (off) {
            volumes.changeSpec(name, (_, spec) -> spec.putNull("backup"));
            console.done("no more backups of " + name);
            return;
        }
        VolumeView before = volumes.findOwn(name);
        JsonNode earlier = before.volume().at("/spec/backup");
        BucketKeys keys = new BucketKeys(volumes, session.environment().variables());
        String url = keys.url("--to", to != null ? to : earlier.path("url").asText());
        Runnable undoKeys = keys.store(url);
        String nonce = UUID.randomUUID().toString();
        volumes.changeSpec(name, (_, spec) -> {
            ObjectNode backup = spec.putObject("backup").put("url", url).put("nonce", nonce);
            Optional.ofNullable(keep).ifPresent(count -> backup.put("keep", count));
        });
        if (!wait.wanted()) {
            return;
        }
        console.progress(name + "  is backed up to " + url + ", then restored into a trial volume");
        VolumeView after = volumes.await(
                before.claim(),
                wait.timeout(),
                "backed up",
                volume -> volume.text("/backup/nonce").equals(nonce));
        if (after.text("/backup/failure").isEmpty()) {
            console.done("backed up and proven; "
                    + Sizes.binary(after.status().at("/backup/sentBytes").asLong())
                    + " were sent. From now on every day");
            return;
        }
        JsonNode names = after.status().at("/backup/names");
        if (names.isEmpty()
                || names.equals(
                        before.status().at("/backup/names"))) { // a mistyped key must not end backups that worked
            undoKeys.run();
            volumes.changeSpec(
                    name, (_, spec) -> spec.set("backup", earlier.isMissingNode() ? spec.nullNode() : earlier));
        }
        throw VolumeErrors.of(
                VolumeErrors.REFUSED,
                "The backup of '" + name + "' failed: " + after.text("/backup/failure") + ".",
                "statemesh volumes backup " + name + " --to " + url);
    }
}
