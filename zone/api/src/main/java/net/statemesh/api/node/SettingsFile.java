// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;

/** The valid content of a node's {@link OperatorSettings#FILE} or of its backup. */
public final class SettingsFile {
    /** A join writes this file beside the settings and after them, so it shows that the machine has had settings. */
    public static final String KUBELET_CONFIG = "kubelet.json";

    private static final String OPERATOR = "operator";
    private static final List<String> FIELDS = List.of("cgroupRoot", "binaries", "network", OPERATOR);
    private static final List<String> KEYS = List.of(
            OperatorSettings.ISOLATION,
            OperatorSettings.EGRESS,
            OperatorSettings.BANDWIDTH,
            OperatorSettings.MONTHLY_TRAFFIC,
            OperatorSettings.DISK,
            OperatorSettings.REFUSED_PROJECTS,
            OperatorSettings.REFUSED_IMAGES,
            OperatorSettings.PAUSED_UNTIL);

    private final Path path;
    private final byte[] content;
    private final OperatorSettings settings;

    private SettingsFile(Path path) throws IOException {
        this.path = path;
        content = Files.readAllBytes(path);
        try {
            settings = decode(Json.strict().readTree(content));
        } catch (JsonProcessingException e) {
            throw damaged("The JSON is malformed or repeats a field"
                    + (e.getLocation() == null
                            ? "."
                            : " in line " + e.getLocation().getLineNr() + "."));
        } catch (StateMeshException e) {
            throw damaged(e.sentence() + " You can " + String.join(", or ", e.next()) + ".");
        }
    }

    /** Reads the file, or its backup if it is missing. Returns empty on a machine that has never had either, and throws if they are damaged or lost. */
    public static Optional<SettingsFile> read(Path file) throws IOException {
        for (Path source : List.of(file, backupOf(file))) {
            try {
                return Optional.of(new SettingsFile(source));
            } catch (NoSuchFileException _) {
                // The next source applies.
            }
        }
        if (isLost(file)) {
            throw new IOException(
                    file
                            + " and its backup are missing. Pass all your limits to 'statemesh node set' again, or '--egress direct' if you have none.");
        }
        return Optional.empty();
    }

    /** Like {@link #read}, but a command does not report its failure as an internal error. */
    public static Optional<SettingsFile> readForCommand(Path file) {
        try {
            return read(file);
        } catch (IOException e) {
            String reason = e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
            throw new StateMeshException(
                    OperatorSettings.INVALID, reason, List.of(), List.of("sudo statemesh node set --help"), e);
        }
    }

    /** Also uses the backup while the file is damaged. Returns empty if the limits are unknown. */
    public static Optional<OperatorSettings> lastValid(Path file) {
        try {
            return Optional.of(OperatorSettings.read(file));
        } catch (IOException _) {
            try {
                return Optional.of(new SettingsFile(backupOf(file)).settings);
            } catch (IOException _) {
                return Optional.empty();
            }
        }
    }

    public static boolean isLost(Path file) {
        return Files.exists(file.resolveSibling(KUBELET_CONFIG))
                && Files.notExists(file)
                && Files.notExists(backupOf(file));
    }

    /** The backup is hidden, so that a wildcard does not match both files. */
    public static Path backupOf(Path file) {
        return file.resolveSibling(".settings-backup.json");
    }

    public Path path() {
        return path;
    }

    public OperatorSettings settings() {
        return settings;
    }

    public void backUp() throws IOException {
        Path backup = backupOf(path);
        if (!path.equals(backup) && (Files.notExists(backup) || !Arrays.equals(content, Files.readAllBytes(backup)))) {
            AtomicFile.write(backup, content, AtomicFile.OWNER_ONLY);
        }
    }

    private OperatorSettings decode(JsonNode stored) throws IOException {
        if (!stored.has(OPERATOR)) {
            requireObject("The content", stored, FIELDS);
            return OperatorSettings.NONE;
        }
        requireObject("'" + OPERATOR + "'", stored.path(OPERATOR), KEYS);
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, JsonNode> field : stored.path(OPERATOR).properties()) {
            if (!field.getValue().isTextual()) {
                throw damaged("'" + field.getKey() + "' is " + field.getValue() + ", but must be a string.");
            }
            values.put(field.getKey(), field.getValue().asText());
        }
        String end = values.getOrDefault(OperatorSettings.PAUSED_UNTIL, "");
        if (!end.isEmpty()) {
            values.put(OperatorSettings.PAUSED_UNTIL, pauseEnd(end).toString());
        }
        return new OperatorSettings(values);
    }

    private Instant pauseEnd(String text) throws IOException {
        try {
            return Instant.parse(text.replace(' ', 'T'));
        } catch (DateTimeParseException _) {
            throw damaged("'" + OperatorSettings.PAUSED_UNTIL + "' is '" + text
                    + "', but must be a time such as 2030-01-31T12:00:00Z.");
        }
    }

    /** An unknown field can be a misspelled limit. */
    private void requireObject(String subject, JsonNode object, List<String> accepted) throws IOException {
        if (!object.isObject()) {
            throw damaged(subject + " must be a JSON object.");
        }
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (!accepted.contains(field.getKey())) {
                throw damaged("The field '" + field.getKey() + "' is not one of " + String.join(", ", accepted) + ".");
            }
        }
    }

    private IOException damaged(String reason) {
        return new IOException(path + " is damaged. " + reason + " Correct or delete the file.");
    }
}
