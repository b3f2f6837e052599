// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;
import picocli.CommandLine.Parameters;

/** {@code volumes info}. */
final class VolumeInfo extends VolumeVerb {
    @Parameters(paramLabel = "NAME", description = "Name or id of the volume.")
    private String name = "";

    VolumeInfo(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        VolumeView volume = volumes.find(name);
        if (!output.print(console, volume.name(), volume::document)) {
            describe(volume, volume.isDeleted() ? List.of() : users(volumes, volume), new Facts(console));
        }
    }

    private static void describe(VolumeView volume, List<String> users, Facts facts) {
        JsonNode status = volume.status();
        BiConsumer<String, String> known =
                (what, text) -> Optional.of(text).filter(any -> !any.isEmpty()).ifPresent(_ -> facts.say(what, text));
        facts.say("volume", volume.name() + " · " + volume.phase());
        known.accept("problem", volume.trouble());
        known.accept("id", volume.id());
        known.accept("class", volume.storageClass());
        facts.say(
                "size",
                Sizes.binary(volume.sizeBytes())
                        + amount(status.path("filesBytes"), "used")
                        + amount(status.path("storedBytes"), "on each disk")
                        + amount(status.path("snapshotBytes"), "of that for snapshots"));
        known.accept("used by", String.join(", ", users));
        known.accept("attached to", volume.text("/usedOn"));
        describeRestore(volume, known);
        for (JsonNode copy : status.path("copies")) {
            long micros = copy.path("syncMicros").asLong();
            facts.say(
                    "replica",
                    copy.path("node").asText() + " · " + copy.path("state").asText()
                            + (micros == 0 ? "" : " · disk sync takes " + micros + " µs"));
        }
        known.accept("scrubbed", volume.text("/scrubbedAt"));
        status.path("snapshots")
                .forEach(each -> facts.say(
                        "snapshot",
                        each.path("name").asText() + " · "
                                + each.path("takenAt").asText()));
        JsonNode schedule = volume.volume().at("/spec/backup");
        known.accept("bucket", volume.text("/backup/url"));
        if (volume.isOwn()) {
            facts.say(
                    "schedule",
                    schedule.has("url")
                            ? "daily · keeps " + schedule.path("keep").asInt() + " verified backups"
                            : "no backups");
        }
        status.at("/backup/names")
                .forEach(each -> facts.say("backup", each.asText().replaceFirst("-.*", "")));
        known.accept("verified", volume.provenAt());
        known.accept("warning", volume.text("/backup/warning"));
        JsonNode running = status.path("backupProgress");
        known.accept("backing up", running.path("stage").asText() + share(running));
        if (!volume.text("/deletedAt").isEmpty()) {
            facts.say(
                    "kept until",
                    Instant.parse(volume.text("/deletedAt")).plus(VolumeNames.KEPT) + ": statemesh volumes restore "
                            + volume.name());
        }
    }

    private static void describeRestore(VolumeView volume, BiConsumer<String, String> known) {
        JsonNode restore = volume.status().path("restore");
        if (volume.text("/restore/completedAt").isEmpty()) {
            known.accept("restoring", volume.text("/source") + share(restore));
        } else {
            known.accept("restored", volume.text("/restore/source") + " · " + volume.text("/restore/completedAt"));
        }
        known.accept("warning", volume.text("/restore/warning"));
        long missingBytes = restore.path("missingBytes").asLong();
        known.accept("not restored", missingBytes == 0 ? "" : Sizes.binary(missingBytes));
        missingRanges(volume).forEach(range -> known.accept("missing", range));
    }

    private static String share(JsonNode progress) {
        long totalBytes = progress.path("totalBytes").asLong();
        return totalBytes == 0
                ? ""
                : " · " + Sizes.binary(progress.path("doneBytes").asLong()) + " of " + Sizes.binary(totalBytes);
    }

    private static String amount(JsonNode bytes, String what) {
        return bytes.asLong() == 0 ? "" : " · " + Sizes.binary(bytes.asLong()) + " " + what;
    }

    private static List<String> users(ProjectVolumes volumes, VolumeView volume) {
        return ProjectDependents.visible(volumes.api(), volumes.project())
                .withoutReplicas()
                .ofVolume(volume.name())
                .stream()
                .map(user -> user.kind() == Dependent.Kind.APPLICATION ? user.name() : user.toString())
                .toList();
    }

    /** One line for each range that the restore could not fetch. */
    static List<String> missingRanges(VolumeView volume) {
        return volume.status()
                .at("/restore/missing")
                .valueStream()
                .map(range -> Sizes.binary(range.path("lengthBytes").asLong()) + " at byte "
                        + range.path("offsetBytes").asLong() + ": "
                        + range.path("object").asText())
                .toList();
    }
}
