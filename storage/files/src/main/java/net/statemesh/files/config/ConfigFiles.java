// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;

/** Reads and writes records as JSON. Unknown fields are ignored. */
public final class ConfigFiles {
    private static final ObjectMapper JSON = Json.tolerant()
            .rebuild()
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .addModule(Json.pathsAsText())
            .build();

    private ConfigFiles() {}

    public static byte[] bytes(Object value) {
        return Json.bytes(JSON, value);
    }

    /** Replaces the file atomically, with mode 0600. */
    public static void write(Path file, Object value) throws IOException {
        AtomicFile.write(file, bytes(value), AtomicFile.OWNER_ONLY);
    }

    public static <T> T read(Path file, Class<T> type) {
        try {
            return parse(file.toString(), Files.readAllBytes(file), type);
        } catch (IOException e) {
            throw invalid(file.toString(), e.toString());
        }
    }

    /** The error names the source, but omits its text, which may hold a secret. */
    public static <T> T parse(String source, byte[] json, Class<T> type) {
        try {
            T value = JSON.readValue(json, type);
            if (value == null) {
                throw invalid(source, "it holds no object");
            }
            return value;
        } catch (ValueInstantiationException e) {
            throw e.getCause() instanceof StateMeshException known
                    ? known
                    : invalid(source, "a required field is missing");
        } catch (JsonProcessingException e) {
            throw invalid(source, "it is not the JSON of a " + type.getSimpleName());
        } catch (IOException e) {
            throw invalid(source, e.toString());
        }
    }

    private static StateMeshException invalid(String source, String why) {
        return new StateMeshException(
                FilesErrors.CONFIG,
                source + " cannot be read: " + why + ".",
                List.of(),
                List.of("write the file again"));
    }
}
