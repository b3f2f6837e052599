// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.MetadataService;
import net.statemesh.cli.store.ProjectFileSystems;
import picocli.CommandLine.Parameters;

/** {@code files info}. */
final class FileSystemInfo extends FilesVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    FileSystemInfo(Session session) {
        super(session);
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        FileSystemView fileSystem = fileSystems.find(name);
        ObjectNode document = fileSystem.document().deepCopy();
        List<String> users =
                ProjectDependents.visible(fileSystems.api(), fileSystems.project()).ofFileSystem(name).stream()
                        .map(Dependent::toString)
                        .toList();
        users.forEach(document.putArray("users")::add);
        if (fileSystem.isReady() && !fileSystem.spec().showsExistingObjects()) {
            try {
                document.set("usage", new MetadataService(fileSystems, name).run(List.of("status")));
            } catch (StateMeshException e) {
                console.progress("  ! The usage is unknown. " + e.sentence());
            }
        }
        print(name, document, facts -> {
            facts.say("name", name);
            facts.say("phase", fileSystem.state());
            facts.say("bucket", fileSystem.bucket());
            facts.say("quota", fileSystem.quota());
            if (document.has("usage")) {
                describe(document.get("usage"), facts);
            }
            facts.say("secret", FileSystemNames.keysSecret(name));
            users.forEach(user -> facts.say("used by", user));
        });
        return 0;
    }

    private static void describe(JsonNode usage, Facts facts) {
        facts.say(
                "used",
                Sizes.binary(usage.path("usedBytes").asLong()) + " in "
                        + usage.path("inodes").asLong() + " files and folders");
        long backupMillis = usage.path("lastBackupMillis").asLong();
        facts.say(
                "metadata",
                backupMillis == 0
                        ? "not backed up to the bucket yet"
                        : "backed up to the bucket "
                                + Ages.since(Instant.ofEpochMilli(backupMillis).toString(), Instant.now()) + " ago");
        facts.say("mounts", Integer.toString(usage.path("mounts").size()));
        if (!usage.path("problem").asText().isEmpty()) {
            facts.say("problem", usage.path("problem").asText());
        }
    }
}
