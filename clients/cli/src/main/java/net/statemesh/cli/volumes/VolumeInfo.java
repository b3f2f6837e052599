// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Sizes;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code volumes info}. */
final class VolumeInfo extends VolumeVerb {
    @Parameters(paramLabel = "NAME", description = "Name or id of the volume.")
    private String name = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    VolumeInfo(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        VolumeView volume = volumes.find(name);
        switch (output.format()) {
            case JSON, YAML -> console.result(Documents.text(volume.document(), output.format()));
            case NAME -> console.result(volume.name());
            default ->
                describe(volume, volume.isDeleted() ? List.of() : volumes.users(volume.name()), new Facts(console));
        }
    }

    private static void describe(VolumeView volume, List<String> users, Facts facts) {
        JsonNode status = volume.status();
        BiConsumer<String, String> known =
                (what, text) -> Optional.of(text).filter(any -> !any.isEmpty()).ifPresent(_ -> facts.say(what, text));
        facts.say("volume", volume.name() + " · " + volume.phase());
        known.accept("trouble", volume.trouble());
        known.accept("id", volume.id());
        known.accept("class", volume.claim().at("/spec/storageClassName").asText());
        facts.say(
                "size",
                Sizes.binary(volume.sizeBytes())
                        + amount(status.path("filesBytes"), "used")
                        + amount(status.path("storedBytes"), "on each disk"));
        known.accept("named by", String.join(", ", users));
        known.accept("used on", volume.text("/usedOn"));
        known.accept("fills from", volume.text("/source"));
        for (JsonNode copy : status.path("copies")) {
            long micros = copy.path("syncMicros").asLong();
            facts.say(
                    "copy",
                    copy.path("node").asText() + " · " + copy.path("state").asText()
                            + (micros == 0 ? "" : " · its disk syncs in " + micros + " µs"));
        }
        known.accept("scrubbed", volume.text("/scrubbedAt"));
        status.path("snapshots")
                .forEach(each -> facts.say(
                        "snapshot",
                        each.path("name").asText() + " · "
                                + each.path("takenAt").asText()));
        known.accept("bucket", volume.text("/backup/url"));
        status.at("/backup/names")
                .forEach(each -> facts.say("backup", each.asText().replaceFirst("-.*", "")));
        known.accept("proven", volume.provenAt());
        if (!volume.text("/deletedAt").isEmpty()) {
            facts.say(
                    "kept until",
                    Instant.parse(volume.text("/deletedAt")).plus(VolumeNames.KEPT) + ": statemesh volumes restore "
                            + volume.name());
        }
    }

    private static String amount(JsonNode bytes, String what) {
        return bytes.asLong() == 0 ? "" : " · " + Sizes.binary(bytes.asLong()) + " " + what;
    }
}
