// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the zone, credentials and project of a command. A flag takes precedence over the
 * environment, and the environment over {@code ~/.statemesh/config.json}, which has the fields {@code current} (a zone
 * folder), {@code login} (the folder of a login) and {@code project}. {@link ProjectOption} applies {@code --project}.
 * The static methods replace that file atomically, without a lock.
 */
public final class ZoneContext {
    public static final String DATA_VARIABLE = "STATEMESH_DATA";
    public static final String PROJECT_VARIABLE = "STATEMESH_PROJECT";

    /** The file in a login's folder that names the project to use when none is selected. */
    public static final String PROJECT_FILE = "project";

    private static final String LOGIN = "login";

    private final Path file;
    private final @Nullable Setting data;
    private final Setting project;
    private final @Nullable DeployToken token;
    private final @Nullable Path login;

    /**
     * A value and its origin.
     *
     * @param source a display text: a flag, a variable, a file or {@code default}
     */
    public record Setting(String value, String source) {}

    private ZoneContext(
            Path file, @Nullable Setting data, Setting project, @Nullable DeployToken token, @Nullable Path login) {
        this.token = token;
        this.login = login;
        this.file = file;
        this.data = data;
        this.project = project;
    }

    static ZoneContext resolve(Environment environment, @Nullable Path dataFlag) {
        Path file = fileIn(environment.home());
        JsonNode stored = read(file);
        String given = environment.variables().getOrDefault(DeployToken.VARIABLE, "");
        DeployToken token = dataFlag != null || given.isBlank() ? null : DeployToken.read(given);
        Setting data = null;
        if (dataFlag != null) {
            data = new Setting(dataFlag.toAbsolutePath().normalize().toString(), "--data");
        } else if (!environment.variables().getOrDefault(DATA_VARIABLE, "").isEmpty()) {
            String value = environment.variables().get(DATA_VARIABLE);
            data = new Setting(Path.of(value).toAbsolutePath().normalize().toString(), DATA_VARIABLE);
        } else if (stored.hasNonNull("current")) {
            data = new Setting(stored.get("current").asText(), file.toString());
        }
        String variable = environment.variables().getOrDefault(PROJECT_VARIABLE, "");
        Setting project;
        if (!variable.isEmpty()) {
            project = new Setting(variable, PROJECT_VARIABLE);
        } else if (token != null) {
            project = new Setting(token.project(), DeployToken.VARIABLE);
        } else if (stored.hasNonNull("project")) {
            project = new Setting(stored.get("project").asText(), file.toString());
        } else {
            project = defaultProject(data);
        }
        boolean isFolderNamed = data != null && !data.source().equals(file.toString());
        Path login = stored.hasNonNull(LOGIN) && !isFolderNamed
                ? Path.of(stored.get(LOGIN).asText())
                : null;
        return new ZoneContext(file, data, project, token, login);
    }

    private static Setting defaultProject(@Nullable Setting folder) {
        Path file = folder == null ? null : Path.of(folder.value(), PROJECT_FILE);
        try {
            return file != null && Files.isRegularFile(file) && Files.isReadable(file)
                    ? new Setting(Files.readString(file).strip(), file.toString())
                    : new Setting(SystemNames.DEFAULT_PROJECT, "default");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Path fileIn(Path home) {
        return home.resolve(".statemesh").resolve("config.json");
    }

    public Optional<Setting> data() {
        return Optional.ofNullable(data);
    }

    public Setting project() {
        return project;
    }

    /** Returns the zone folder, or throws an error that says how to select one. */
    public Path zoneFolder() {
        if (data == null) {
            throw new StateMeshException(
                    CliErrors.NO_ZONE,
                    "No zone is chosen.",
                    List.of("no --data, no " + DATA_VARIABLE + ", no current zone in " + file),
                    List.of("statemesh up", "statemesh login", "--data DIR"));
        }
        return Path.of(data.value());
    }

    /** The folder of the current login, otherwise {@link #zoneFolder}. It ignores a deploy token. */
    public Path credentialsFolder() {
        return login == null ? zoneFolder() : login;
    }

    /**
     * Whether a login is current and neither {@code --data} nor {@code STATEMESH_DATA} overrides it. It ignores a
     * deploy token.
     */
    public boolean isLoggedIn() {
        return login != null;
    }

    Optional<Path> login() {
        return Optional.ofNullable(login);
    }

    /** Returns the API credentials. A deploy token takes precedence over every folder except that of {@code --data}. */
    Kubeconfig identity() {
        return token == null ? Kubeconfig.read(kubeconfig()) : token.identity(Instant.now());
    }

    Optional<DeployToken> token() {
        return Optional.ofNullable(token);
    }

    /** The kubeconfig of {@link #credentialsFolder}. */
    public Path kubeconfig() {
        Path file = credentialsFolder().resolve("kubeconfig");
        if (login != null && !Files.isRegularFile(file)) {
            throw new StateMeshException(
                    CliErrors.NO_ZONE,
                    "The credentials of the current login are missing.",
                    List.of("no " + file),
                    List.of("statemesh login", "statemesh logout"));
        }
        if (!Files.isRegularFile(file)) {
            throw new StateMeshException(
                    CliErrors.NO_ZONE,
                    "There is no zone in '" + zoneFolder() + "'.",
                    List.of("no " + file, "the folder comes from " + (data == null ? "" : data.source())),
                    List.of("statemesh up", "--data DIR"));
        }
        return file;
    }

    /**
     * Returns the zone's public CA as PEM, or empty if the credentials lack it. The routers may use an ACME CA even if
     * it is present.
     */
    public Optional<String> publicAuthority() {
        if (token != null) {
            return Optional.ofNullable(token.publicAuthority());
        }
        Path file = credentialsFolder().resolve("ca.crt");
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Makes a zone the current one, and clears the selected project and login. */
    public static void useZone(Path home, Path zoneFolder) {
        ObjectNode content = Json.object();
        content.put("current", zoneFolder.toAbsolutePath().normalize().toString());
        write(fileIn(home), content);
    }

    /** Makes a login the current one. The current zone folder stays, for the commands that manage a zone on this machine. */
    public static void useLogin(Path home, Path folder, String project) {
        Path file = fileIn(home);
        ObjectNode content = read(file) instanceof ObjectNode object ? object : Json.object();
        write(file, content.put(LOGIN, folder.toString()).put("project", project));
    }

    /** Clears the current login and the project, if there is a login, and returns its folder. */
    public static Optional<Path> forgetLogin(Path home) {
        Path file = fileIn(home);
        if (!(read(file) instanceof ObjectNode content) || !content.hasNonNull(LOGIN)) {
            return Optional.empty();
        }
        Path folder = Path.of(content.get(LOGIN).asText());
        write(file, content.remove(List.of(LOGIN, "project")));
        return Optional.of(folder);
    }

    public static void useProject(Path home, String project) {
        Path file = fileIn(home);
        ObjectNode content = read(file) instanceof ObjectNode object ? object : Json.object();
        content.put("project", project);
        write(file, content);
    }

    /** Clears the current zone if it is this folder, and then also the project unless a login is current. */
    public static void forgetZone(Path home, Path zoneFolder) {
        Path file = fileIn(home);
        JsonNode content = read(file);
        if (content.path("current")
                .asText()
                .equals(zoneFolder.toAbsolutePath().normalize().toString())) {
            write(
                    file,
                    content instanceof ObjectNode object && object.has(LOGIN)
                            ? object.without("current")
                            : Json.object());
        }
    }

    private static JsonNode read(Path file) {
        try {
            return Json.standard().readTree(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return Json.object();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static StateMeshException unreadable(Path file, IOException cause) {
        return new StateMeshException(
                CliErrors.CONFIGURATION,
                "'" + file + "' cannot be read.",
                List.of(String.valueOf(cause.getMessage()).lines().findFirst().orElse("")),
                List.of("repair or remove it: rm " + file),
                cause);
    }

    private static void write(Path file, ObjectNode content) {
        try {
            AtomicFile.write(
                    file,
                    Json.standard().writerWithDefaultPrettyPrinter().writeValueAsBytes(content),
                    AtomicFile.OWNER_ONLY);
        } catch (IOException e) {
            throw new StateMeshException(
                    CliErrors.CONFIGURATION,
                    "'" + file + "' cannot be written.",
                    List.of(String.valueOf(e)),
                    List.of(),
                    e);
        }
    }
}
