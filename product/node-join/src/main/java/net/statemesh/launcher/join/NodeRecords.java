// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.machine.Json;

/** What joining writes down about a machine, as JSON. None of it is secret. */
final class NodeRecords {
    private static final ObjectReader JSON =
            Json.tolerant().reader(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    private NodeRecords() {}

    static void write(Path file, Record value) {
        PrivateFile.publish(file, Json.tree(value).toPrettyString() + "\n");
    }

    static <T> Optional<T> read(Path file, Class<T> type) throws IOException {
        try {
            return Files.exists(file) ? Optional.ofNullable(JSON.readValue(file.toFile(), type)) : Optional.empty();
        } catch (JacksonException e) {
            throw new StateMeshException(
                    LauncherErrors.FILE_BROKEN,
                    file + " is damaged.",
                    List.of(e.getOriginalMessage()),
                    List.of("delete it; this command recreates it and keeps the tower: statemesh node join FILE"),
                    e);
        }
    }
}
