// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.machine.Json;

/** Records as JSON files. A reader sees the old content or the new one, never half of it. */
public final class JsonFile {
    /** Equal content must give equal bytes, because a process whose configuration differs is restarted. */
    private static final ObjectWriter WRITER =
            Json.tolerant().writer(SerializationFeature.INDENT_OUTPUT, SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

    private static final ObjectReader READER =
            Json.tolerant().reader(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);

    private JsonFile() {}

    public static void write(Path file, Object value) throws IOException {
        PrivateFile.write(file, WRITER.writeValueAsBytes(value));
    }

    /** Empty when there is no such file; {@link LauncherErrors#FILE_BROKEN} when it cannot be read as a {@code type}. */
    public static <T> Optional<T> read(Path file, Class<T> type) throws IOException {
        try {
            return Optional.of(READER.readValue(Files.readAllBytes(file), type));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (JacksonException e) {
            throw new StateMeshException(
                    LauncherErrors.FILE_BROKEN,
                    file + " is damaged: it is not a " + type.getSimpleName() + " in JSON.",
                    List.of(e.getOriginalMessage()),
                    List.of("restore the file, or remove what is left of the zone: statemesh down --purge"),
                    e);
        }
    }
}
