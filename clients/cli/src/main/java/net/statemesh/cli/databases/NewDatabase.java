// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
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

    /**
     * Creates the database, and returns the exit code.
     *
     * @param planner receives the function that applies the flags to a spec
     */
    final int create(
            ProjectDatabases databases,
            String verb,
            Optional<CustomerBucket> source,
            Function<Consumer<ObjectNode>, Operation<DatabaseView>> planner) {
        Console console = session.console();
        Optional<CustomerBucket> target =
                settings.bucket(name, session.environment().variables());
        Operation<DatabaseView> creation = planner.apply(spec -> {
            sizes.applyTo(spec);
            settings.applyTo(spec, target);
        });
        DatabaseView database = CustomerBucket.storeFor(
                databases, Stream.concat(source.stream(), target.stream()).toList(), () -> console.perform(creation));
        if (wait.wanted()) {
            database = awaitReady(databases);
        }
        int exitCode = report(verb + " database " + name + " (" + database.engine() + ")", database);
        if (target.filter(bucket -> bucket.access().passphrase().isEmpty()).isPresent()) {
            console.progress("  ! Keep the passphrase outside the zone: statemesh databases backups " + name
                    + " --show-passphrase");
        }
        console.progress(
                "  Next: statemesh databases connect " + name + ", or statemesh deploy APP --database " + name);
        return exitCode;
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
