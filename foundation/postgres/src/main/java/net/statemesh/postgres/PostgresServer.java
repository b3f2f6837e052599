// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FileOwner;
import net.statemesh.machine.SystemProgram;

/**
 * A private server on loopback with one database. Its only login is the database's owner, who is not a superuser.
 *
 * <p>PostgreSQL refuses to run as root, and the user {@code postgres} may be unable to enter the parents of
 * {@code home}. Root therefore starts it in a mount namespace in which the server's folder replaces that user's home
 * folder. Any other user runs it directly.
 *
 * @param database the name of the database and of its owner, in lower-case letters; it enters SQL unchecked
 */
public record PostgresServer(Path home, int port, String database) {
    private static final String USER = "postgres";
    private static final Path MOUNT_POINT = Path.of("/var/lib/postgresql");
    private static final String DROP_PRIVILEGES = "mount --bind \"$0\" " + MOUNT_POINT
            + " && cd / && exec setpriv --reuid=" + USER + " --regid=" + USER + " --clear-groups --no-new-privs \"$@\"";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int PASSWORD_BYTES = 24;
    static final int MAX_CONNECTIONS = 30;
    static final List<String> SETTINGS = List.of(
            "--listen_addresses=127.0.0.1",
            "--unix_socket_directories=",
            "--fsync=on",
            "--synchronous_commit=on",
            "--max_connections=" + MAX_CONNECTIONS,
            "--shared_buffers=32MB",
            "--dynamic_shared_memory_type=mmap",
            "--max_parallel_workers_per_gather=0",
            "--max_logical_replication_workers=0",
            "--jit=off",
            "--log_checkpoints=off");

    /**
     * Creates the data folder unless it exists. It appears only when it is complete. Call this before starting the
     * server or calling {@link #url}.
     */
    public void initialize() throws IOException {
        if (Files.exists(data())) {
            return;
        }
        createFolders();
        String password = newPassword();
        AtomicFile.write(passwordFile(), password.getBytes(UTF_8), AtomicFile.OWNER_ONLY);
        String draft = visible("draft");
        run("", "rm", "-rf", draft);
        run(
                "",
                program("initdb"),
                "-D",
                draft,
                "--username=" + USER,
                "--auth=reject",
                "--encoding=UTF8",
                "--locale=C",
                "--data-checksums",
                "--no-sync");
        runAlone(
                draft,
                "create role %1$s login password '%2$s'\nalter database postgres rename to %1$s\nalter database %1$s owner to %1$s\n"
                        .formatted(database, password));
        run("host %1$s %1$s 127.0.0.1/32 scram-sha-256\n".formatted(database), "tee", draft + "/pg_hba.conf");
        run("", program("initdb"), "-D", draft, "--sync-only");
        Files.move(files().resolve("draft"), data());
        AtomicFile.sync(files());
    }

    void createFolders() throws IOException {
        Files.createDirectories(files(), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        if (isRoot()) {
            Files.setOwner(
                    files(),
                    home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
        }
    }

    public static String newPassword() {
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** Runs one statement per line as the superuser, while the server is stopped. */
    void runAlone(String visibleData, String statements) throws IOException {
        run(
                statements,
                program("postgres"),
                "--single",
                "-D",
                visibleData,
                "--max_connections=" + MAX_CONNECTIONS,
                "--exit_on_error=on",
                "--log_min_error_statement=panic",
                "template1");
    }

    public int majorVersion() throws IOException {
        return PostgresInstallation.majorOf(data());
    }

    /** Returns the command that becomes the server. */
    public List<String> command() throws IOException {
        return unprivileged(Stream.concat(
                        Stream.of(program("postgres"), "-D", visible("data"), "--port=" + port), SETTINGS.stream())
                .toList());
    }

    /** Starts a server that no supervisor runs, and returns what stops it. */
    public Closeable startTemporarily() throws IOException {
        run(
                "",
                program("pg_ctl"),
                "start",
                "-D",
                visible("data"),
                "--timeout=" + TIMEOUT.toSeconds(),
                "--log=" + visible("temporary.log"),
                "-o",
                "--port=" + port + " " + String.join(" ", SETTINGS));
        return () -> run("", program("pg_ctl"), "stop", "-D", visible("data"), "--mode=fast");
    }

    public DatabaseUrl url() throws IOException {
        return new DatabaseUrl(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?sslmode=disable",
                database,
                Files.readString(passwordFile()));
    }

    public Path passwordFile() {
        return home.resolve("password");
    }

    public Path data() {
        return files().resolve("data");
    }

    Path files() {
        return home.resolve("server");
    }

    private String program(String name) throws IOException {
        return PostgresInstallation.forData(data()).resolve(name).toString();
    }

    /** Returns the path under which the server sees one of its files. */
    String visible(String name) throws IOException {
        return (isRoot() ? MOUNT_POINT : files()).resolve(name).toString();
    }

    List<String> unprivileged(List<String> command) throws IOException {
        return isRoot()
                ? Stream.concat(
                                Stream.of(
                                        "unshare",
                                        "--mount",
                                        "--propagation=slave",
                                        "sh",
                                        "-c",
                                        DROP_PRIVILEGES,
                                        files().toString()),
                                command.stream())
                        .toList()
                : command;
    }

    private static boolean isRoot() throws IOException {
        return FileOwner.isRoots(Path.of("/proc/self").toRealPath());
    }

    void run(String input, String... command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(unprivileged(List.of(command))).redirectErrorStream(true);
        process.environment().keySet().retainAll(Set.of("PATH"));
        try {
            SystemProgram.Result result =
                    SystemProgram.of(process).input(input).limit(TIMEOUT).run();
            if (!result.succeeded()) {
                throw new StateMeshException(
                        PostgresErrors.NOT_STARTED,
                        command[0] + " failed in " + files() + ".",
                        result.output().lines().toList(),
                        List.of("check the free space there, and repeat the command"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
