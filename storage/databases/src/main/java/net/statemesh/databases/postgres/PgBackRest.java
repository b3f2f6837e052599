// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.databases.postgres.plan.BaseBackup;
import net.statemesh.databases.postgres.plan.Schedule;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.Json;

/** Runs pgBackRest for one data folder and one repository. */
final class PgBackRest {
    private static final String PROGRAM = "/usr/bin/pgbackrest";
    private static final String STANZA = "--stanza=database";
    private static final Duration METADATA_LIMIT = Duration.ofMinutes(2);
    private static final int HTTPS_PORT = 443;

    /** The codes of {@code pgbackrest info} for success, a missing folder, no backups, and an empty folder. */
    private static final Set<Integer> READABLE = Set.of(0, 1, 2, 3);

    private static final String COMMON = """
            [global]
            log-level-console=off
            log-level-file=off
            log-level-stderr=error
            log-timestamp=n
            io-timeout=20
            archive-timeout=600
            compress-type=zst
            compress-level=1
            start-fast=y
            resume=n
            repo1-bundle=y
            repo1-retention-full-type=time
            repo1-cipher-type=aes-256-cbc
            repo1-type=s3
            repo1-s3-uri-style=path
            """;

    private final Path config;
    private final Path permit;

    /** Writes the configuration to {@code run}, which also has the server's socket. */
    PgBackRest(Declaration.Repository repository, Path folder, Path run, int port) throws IOException {
        config = run.resolve("pgbackrest.conf");
        permit = run.resolve("archiving-allowed");
        Files.deleteIfExists(permit);
        URI endpoint = URI.create(repository.endpoint());
        List<String> lines = new ArrayList<>(List.of(
                "lock-path=" + run,
                "spool-path=" + run,
                "repo1-s3-endpoint=" + endpoint.getHost(),
                "repo1-storage-port=" + (endpoint.getPort() < 0 ? HTTPS_PORT : endpoint.getPort()),
                "repo1-s3-region=" + repository.region(),
                "repo1-s3-bucket=" + repository.bucket(),
                "repo1-path=/" + repository.folder(),
                "repo1-s3-key=" + repository.accessKey(),
                "repo1-s3-key-secret=" + repository.secretKey(),
                "repo1-cipher-pass=" + repository.passphrase(),
                "repo1-storage-ca-file="
                        + write(run.resolve("bucket-ca.crt"), ArchiveObjects.authorities(repository))));
        lines.addAll(List.of(
                "[database]", "pg1-path=" + folder, "pg1-socket-path=" + run, "pg1-port=" + port, "pg1-user=postgres"));
        write(config, COMMON + String.join("\n", lines) + "\n");
    }

    private static Path write(Path file, String text) throws IOException {
        AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
        return file;
    }

    /** Fails if pgBackRest is too old for the version of a stopped database. */
    static void requireSupport(Path folder, Path scratch) throws IOException, InterruptedException {
        FileTree.remove(scratch);
        Programs.run(
                Programs.isolated(List.of(
                        PROGRAM,
                        STANZA,
                        "--no-config",
                        "--no-online",
                        "--log-level-file=off",
                        "--pg1-path=" + folder,
                        "--repo1-path=" + scratch,
                        "--lock-path=" + scratch,
                        "stanza-create")),
                Programs.SHORT);
    }

    /** The command fails, and the WAL waits, until {@link #allowArchiving} is called. */
    String archiveCommand() {
        return "test -e " + permit + " && " + String.join(" ", command("archive-push", "%p"));
    }

    /** A volume that was set back finishes its segment differently, and a restore would prefer that to the {@link WalTail}. */
    void allowArchiving() throws IOException {
        Files.writeString(permit, "");
    }

    /** PostgreSQL takes any status below 126 for the end of the archive, but only 1 means that a file is missing. */
    String restoreCommand() {
        return String.join(" ", command("archive-get", "%f", "%p")) + " || exit $(($? == 1 ? 1 : 255))";
    }

    /** Without {@code upgraded}, this fails if the folder belongs to another database. */
    void prepare(boolean upgraded) throws IOException, InterruptedException {
        run(METADATA_LIMIT, upgraded ? "stanza-upgrade" : "stanza-create");
    }

    /** Also removes the backups and WAL that the retention no longer needs. */
    void backUp(Schedule.BackupType type, int retentionDays) throws IOException, InterruptedException {
        run(
                Programs.LONG,
                "backup",
                "--type=" + type.name().toLowerCase(Locale.ROOT),
                "--repo1-retention-full=" + retentionDays);
    }

    void download(BaseBackup backup) throws IOException, InterruptedException {
        // pgBackRest syncs each file, and several processes wait for the replicas together.
        run(
                Programs.LONG,
                "restore",
                "--process-max=4",
                "--type=none",
                "--set=" + backup.summary().name());
    }

    List<BaseBackup> list() throws IOException, InterruptedException {
        // With a wrong passphrase, the error quotes random bytes without escaping them.
        String info = run(METADATA_LIMIT, "info", "--output=json").replaceAll("\\p{Cntrl}", " ");
        JsonNode stanza = Json.standard().readTree(info).path(0);
        if (!READABLE.contains(stanza.at("/status/code").asInt(-1))) {
            String cause = stanza.at("/repo/0/status/message").asText();
            throw new IOException(
                    cause.contains("CryptoError") || cause.contains("FormatError")
                            ? "The backups cannot be decrypted. Check the passphrase."
                            : "The backups cannot be listed: " + cause);
        }
        Map<Integer, Integer> majors = new HashMap<>();
        stanza.path("db")
                .forEach(database -> majors.put(
                        database.path("id").asInt(), database.path("version").asInt()));
        List<BaseBackup> backups = new ArrayList<>();
        for (JsonNode backup : stanza.path("backup")) {
            backups.add(new BaseBackup(
                    new Status.Backup(
                            backup.path("label").asText(),
                            backup.path("type").asText().equals("full"),
                            backup.at("/timestamp/start").asLong() * 1000,
                            backup.at("/timestamp/stop").asLong() * 1000,
                            backup.at("/info/size").asLong(),
                            backup.at("/info/repository/delta").asLong()),
                    majors.getOrDefault(backup.at("/database/id").asInt(), 0)));
        }
        return backups;
    }

    private String run(Duration limit, String... arguments) throws IOException, InterruptedException {
        return Programs.run(Programs.isolated(command(arguments)), limit);
    }

    private List<String> command(String... arguments) {
        return Stream.concat(Stream.of(PROGRAM, "--config=" + config, STANZA), Stream.of(arguments))
                .toList();
    }
}
