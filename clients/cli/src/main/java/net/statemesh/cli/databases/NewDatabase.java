// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.DatabaseView;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.DatabaseValidation;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.output.Console;
import picocli.CommandLine.Mixin;

/** A command that creates a database. One that gets stuck before it can hold data is deleted again. */
abstract class NewDatabase extends DatabaseChange {
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(1);

    @Mixin
    private final SizeFlags sizes = new SizeFlags();

    @Mixin
    final SettingFlags settings = new SettingFlags();

    NewDatabase(Session session) {
        super(session);
    }

    /** Applies the flags to the spec, creates the database, and returns the exit code. */
    final int create(ProjectDatabases databases, ObjectNode spec, Optional<CustomerBucket> source) {
        Console console = session.console();
        requireFreeName(databases);
        Optional<CustomerBucket> target =
                settings.bucket(name, session.environment().variables());
        sizes.applyTo(spec);
        settings.applyTo(spec, target);
        new DatabaseCost(databases, console).admit(Optional.empty(), ProjectDatabases.validated(name, spec));
        DatabaseView database = CustomerBucket.storeFor(
                databases,
                Stream.concat(source.stream(), target.stream()).toList(),
                () -> databases.create(name, spec));
        if (wait.wanted()) {
            database = awaitReady(databases);
        }
        int exitCode = report(
                (spec.has("restore") ? "restored" : "created ") + " database " + name + " (" + database.engine() + ")",
                database);
        if (target.filter(bucket -> bucket.access().passphrase().isEmpty()).isPresent()) {
            console.progress("  ! Keep the passphrase outside the zone: statemesh databases backups " + name
                    + " --show-passphrase");
        }
        console.progress(
                "  Next: statemesh databases connect " + name + ", or statemesh deploy APP --database " + name);
        return exitCode;
    }

    private void requireFreeName(ProjectDatabases databases) {
        if (!DatabaseValidation.isName(name)) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID, "NAME is '" + name + "', but must have " + DatabaseValidation.NAME + ".");
        }
        for (DatabaseView existing : databases.all()) {
            if (existing.name().equals(name)) {
                throw new StateMeshException(
                        DatabaseErrors.CONFLICT,
                        existing.isDeleted()
                                ? "The database '" + name
                                        + "' is being deleted. Its name is free when the deletion is complete."
                                : "Project '" + databases.project() + "' already has a database named '" + name + "'.",
                        "choose another name",
                        "statemesh databases info " + name);
            }
        }
    }

    private DatabaseView awaitReady(ProjectDatabases databases) {
        DatabaseView database = watch(databases).settled(_ -> true);
        if (database.isReady()) {
            return database;
        }
        if (database.status().hasBeenReady() || database.spec().adoptVolume()) {
            throw DatabaseWatch.notInForce(database);
        }
        databases.delete(name, true);
        new ObjectStates(databases.api(), databases.lookup().path(), name)
                .await(CLEANUP_TIMEOUT, found -> Optional.of(true).filter(_ -> found.isEmpty()));
        throw new StateMeshException(
                DatabaseErrors.FAILED, "The database '" + name + "' was not created.", database.details(), List.of());
    }
}
