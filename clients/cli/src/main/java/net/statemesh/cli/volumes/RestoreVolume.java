// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Console;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code volumes restore}. It never writes over a volume. */
final class RestoreVolume extends VolumeVerb {
    @Parameters(
            paramLabel = "NAME",
            description = "The volume that is to be; without a source, a deleted one by name or id.")
    private String name = "";

    @ArgGroup
    private From from = new From();

    @Option(
            names = "--at",
            paramLabel = "BACKUP",
            description = "Which backup, or how its name begins: 20261224; else the newest.")
    private String at = "";

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    private static final class From {
        @Option(
                names = "--snapshot",
                paramLabel = "VOLUME/SNAPSHOT",
                description = "A snapshot, also of a deleted volume.")
        @Nullable
        String snapshot;

        @Option(
                names = "--backup",
                paramLabel = "URL",
                description = "Where backups went, from whichever zone." + BucketKeys.HELP)
        @Nullable
        String backup;
    }

    RestoreVolume(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        if (!at.isEmpty() && from.backup == null) {
            throw VolumeErrors.of(CliErrors.USAGE, "--at chooses among backups, and goes with --backup URL.");
        }
        if (from.snapshot != null) {
            fill(
                    volumes,
                    claim(volumes, label("NAME", name), VolumeNames.MIN_BYTES),
                    snapshot(volumes, from.snapshot),
                    () -> {});
        } else if (from.backup != null) {
            BucketKeys keys = new BucketKeys(volumes, session.environment().variables());
            String url = keys.url("--backup", from.backup);
            fill(volumes, claim(volumes, label("NAME", name), VolumeNames.MIN_BYTES), url + "#" + at, keys.store(url));
        } else {
            VolumeView deleted = volumes.find(name);
            ObjectNode claim = claim(volumes, deleted.name(), deleted.sizeBytes());
            claim.withObject("/spec").put("volumeName", deleted.id());
            JsonNode made = volumes.api().create(ApiPaths.claims(volumes.project()), claim);
            if (wait.wanted()) {
                volumes.await(
                        made,
                        wait.timeout(),
                        "back",
                        volume -> volume.text("/deletedAt").isEmpty());
                console.done("restored  " + deleted.name());
            }
        }
    }

    private static String snapshot(ProjectVolumes volumes, String typed) {
        String[] parts = (typed + "/").split("/", -1);
        VolumeView source = volumes.find(parts[0]);
        if (!source.takenSnapshots().contains(parts[1])) {
            throw VolumeErrors.of(
                    VolumeErrors.UNKNOWN,
                    "--snapshot is '" + typed + "', and '" + parts[0] + "' has the snapshots " + source.takenSnapshots()
                            + ".",
                    "statemesh volumes snapshot " + parts[0]);
        }
        return source.id() + "#" + parts[1];
    }

    private void fill(ProjectVolumes volumes, ObjectNode claim, String source, Runnable undo) {
        claim.withObject("/metadata/annotations").put(VolumeNames.SOURCE, source);
        JsonNode made = volumes.api().create(ApiPaths.claims(volumes.project()), claim);
        if (!wait.wanted()) {
            return;
        }
        VolumeView after = volumes.await(
                made,
                wait.timeout(),
                "made",
                volume -> !volume.phase().equals("Pending") || !volume.trouble().isEmpty());
        if (after.phase().equals("Pending")) {
            volumes.delete(after, true);
            undo.run();
            throw VolumeErrors.of(VolumeErrors.REFUSED, "'" + name + "' cannot be restored: " + after.trouble() + ".");
        }
        session.console()
                .done("restored  " + name + "; it serves while it fills: statemesh apps deploy APP --volume " + name
                        + ":/PATH");
    }

    private static ObjectNode claim(ProjectVolumes volumes, String name, long bytes) {
        if (volumes.all().stream()
                .anyMatch(volume -> !volume.isDeleted() && volume.name().equals(name))) {
            throw VolumeErrors.of(
                    VolumeErrors.IN_USE,
                    "There is a volume '" + name + "', and nothing is restored over one.",
                    "statemesh volumes restore NEW --snapshot " + name + "/SNAPSHOT",
                    "statemesh volumes delete " + name);
        }
        ObjectNode claim =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        claim.putObject("metadata").put("name", name);
        claim.withArray("/spec/accessModes").add("ReadWriteOnce");
        claim.withObject("/spec/resources/requests")
                .put("storage", Quantities.ofBytes(bytes).toString());
        return claim;
    }
}
