// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.Archives;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.VolumeView;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code databases backups}. */
final class DatabaseBackups extends ProjectVerb {
    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description =
                    "Name of the database. Without it, lists the project's archives, including those of deleted databases.")
    private String name = "";

    @Option(names = "--now", description = "Take a backup now.")
    private boolean now;

    @Option(names = "--verify", description = "Run a test restore now.")
    private boolean verify;

    @Option(names = "--show-passphrase", description = "Print the passphrase that encrypts the backups.")
    private boolean showPassphrase;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    DatabaseBackups(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        ProjectDatabases databases = new ProjectDatabases(api, project);
        Archives archives = new Archives(databases);
        if (name.isEmpty() && (now || verify || showPassphrase)) {
            throw new StateMeshException(CliErrors.USAGE, "NAME is missing.", "statemesh databases list");
        }
        Optional<DatabaseView> redis =
                databases.byName(name).filter(database -> database.spec().engine() == DatabaseEngine.REDIS);
        if (redis.isPresent() && !showPassphrase) {
            ofRedis(databases, redis.get());
            return 0;
        }
        if (now) {
            perform(databases, "backupNonce", DatabaseStatus.ARCHIVING, "backup");
        }
        if (verify) {
            perform(databases, "verifyNonce", DatabaseStatus.BACKUP_VERIFIED, "test restore");
        }
        if (name.isEmpty()) {
            list(archives.all());
        } else if (showPassphrase) {
            printPassphrase(databases, archives.find(name).name());
        } else {
            databases.byName(name).ifPresentOrElse(this::describe, () -> list(List.of(archives.find(name))));
        }
        return 0;
    }

    private void ofRedis(ProjectDatabases databases, DatabaseView database) {
        Supplier<VolumeView> current =
                () -> RedisBackups.volumeOf(databases, name).orElseThrow(() -> Archives.none(database));
        Console console = session.console();
        if (now || verify) {
            RedisBackups.backUp(databases.volumes(), current.get(), new Waiting(wait.wanted(), wait.timeout()));
            console.done((wait.wanted() ? "completed" : "requested") + " a backup of " + name);
        }
        VolumeView volume = current.get();
        if (!output.print(
                console,
                name,
                () -> volume.status().has("backup") ? volume.status().path("backup") : Json.object())) {
            RedisBackups.describe(new Facts(console), Optional.of(volume));
            volume.backups().forEach(console::result);
        }
    }

    private void perform(ProjectDatabases databases, String nonce, String condition, String action) {
        requireBackups(databases.find(name));
        DatabaseView before = databases.change(
                name, (_, spec) -> spec.put(nonce, UUID.randomUUID().toString()));
        if (wait.wanted()) {
            new DatabaseWatch(databases, session.console(), name, wait.timeout()).performed(before, nonce, condition);
        }
        session.console().done((wait.wanted() ? "completed a " : "requested a ") + action + " of " + name);
    }

    private static void requireBackups(DatabaseView database) {
        if (!database.spec().archives()) {
            throw Archives.none(database);
        }
    }

    private void printPassphrase(ProjectDatabases databases, String archive) {
        String passphrase = databases
                .secretEntry(archive, DatabaseSecret.PASSPHRASE)
                .orElseThrow(() -> new StateMeshException(
                        DatabaseErrors.NOT_FOUND, "The Secret '" + archive + "' has no passphrase."));
        if (!output.print(
                session.console(),
                archive,
                () -> Json.object().put("archive", archive).put("passphrase", passphrase))) {
            session.console().result(passphrase);
        }
    }

    private void list(List<Archives.Archive> archives) {
        List<Column<Archives.Archive>> columns = List.of(
                Column.of("ARCHIVE", Archives.Archive::name),
                Column.of("DATABASE", archive -> archive.database() + (archive.databaseDeleted() ? " (deleted)" : "")),
                Column.of("CREATED", Archives.Archive::createdAt));
        new Listing<>(columns, Archives.Archive::name, Json::tree)
                .print(archives, output.format(), session.console(), "No backups.");
    }

    private void describe(DatabaseView database) {
        requireBackups(database);
        Console console = session.console();
        database.details().forEach(warning -> console.progress("  ! " + warning));
        if (output.print(
                console,
                name,
                () -> database.backups().<JsonNode>map(Json::tree).orElseGet(Json::object))) {
            return;
        }
        DatabaseInfo.describeBackups(new Facts(console), database);
        console.result("");
        List<Column<DatabaseStatus.Backup>> columns = List.of(
                Column.of("BACKUP", DatabaseStatus.Backup::name),
                Column.of("TYPE", DatabaseStatus.Backup::type),
                Column.of("FINISHED", DatabaseStatus.Backup::finishedAt),
                Column.of("SIZE", backup -> Sizes.binary(backup.sizeBytes())));
        new Listing<>(columns, DatabaseStatus.Backup::name, Json::tree)
                .print(
                        database.backups().map(DatabaseStatus.Backups::items).orElse(List.of()),
                        output.format(),
                        console,
                        "The first backup is not complete yet.");
    }
}
