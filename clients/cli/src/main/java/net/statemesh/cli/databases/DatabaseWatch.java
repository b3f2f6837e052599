// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.api.Reason;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;

/** Waits for a database, and shows what it waits for. A timeout throws. */
final class DatabaseWatch {
    /** The zone asks a server for its state every 20 seconds, and may just have done so. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(45);

    private final ProjectDatabases databases;
    private final Console console;
    private final String name;
    private final Duration timeout;
    private String shown = "";

    DatabaseWatch(ProjectDatabases databases, Console console, String name, Duration timeout) {
        this.databases = databases;
        this.console = console;
        this.name = name;
        this.timeout = timeout;
    }

    /** Returns the database once it is ready and the change is complete, and throws if the owner must act first. */
    DatabaseView completed(Predicate<DatabaseView> isComplete) {
        DatabaseView database = settled(isComplete);
        if (database.isStuck()) {
            throw notInForce(database);
        }
        return database;
    }

    /** Waits for the backup or test restore that a nonce has requested, and throws if its condition reports a failure. */
    void performed(DatabaseView before, String nonce, String condition) {
        Predicate<DatabaseView> hasSucceeded = database -> database.hasEchoed("/status/backups/" + nonce);
        // A failure from before the request says nothing about this attempt.
        Predicate<DatabaseView> hasFailed = database -> database.status()
                .condition(condition)
                .filter(state -> !state.holds()
                        && !List.of(Reason.BACKUP_PENDING, Reason.ARCHIVE_GAP).contains(state.reason()))
                .filter(state -> !before.status().conditions().contains(state))
                .isPresent();
        DatabaseView after = completed(hasSucceeded.or(hasFailed));
        if (!hasSucceeded.test(after)) {
            throw notInForce(after);
        }
    }

    static StateMeshException notInForce(DatabaseView database) {
        return new StateMeshException(
                DatabaseErrors.FAILED,
                "The request for the database '" + database.name()
                        + "' is stored, but the zone could not carry it out.",
                database.details(),
                List.of("statemesh databases info " + database.name()));
    }

    /** Like {@link #completed}, but also returns a database that is stuck. */
    DatabaseView settled(Predicate<DatabaseView> isComplete) {
        return await(found -> Optional.of(found.orElseGet(() -> databases.find(name)))
                .filter(DatabaseView::isObserved)
                .filter(database -> database.isStuck() || (database.followsSpec() && isComplete.test(database))));
    }

    /**
     * Returns the database once its server has noticed that the volume has grown, which is later than the zone does. If the warning about
     * a full volume stays, the growth was too small.
     */
    DatabaseView afterGrowth(DatabaseView grown) {
        if (!isFull(grown)) {
            return grown;
        }
        return states().await(
                        Collections.min(List.of(timeout, REPORT_DELAY)),
                        found -> found.map(DatabaseView::new).filter(database -> !isFull(database)))
                .orElse(grown);
    }

    private static boolean isFull(DatabaseView database) {
        return Reason.DATABASE_VOLUME_FULL.equals(database.status().reason());
    }

    private ObjectStates states() {
        return new ObjectStates(databases.api(), databases.lookup().path(), name);
    }

    void gone(DatabaseView deleted) {
        await(found -> Optional.of(true)
                .filter(_ -> found.filter(it -> it.uid().equals(deleted.uid())).isEmpty()));
    }

    private <T> T await(Function<Optional<DatabaseView>, Optional<T>> judge) {
        return states().await(timeout, found -> {
                    Optional<DatabaseView> database = found.map(DatabaseView::new);
                    Optional<T> result = judge.apply(database);
                    database.filter(it -> result.isEmpty() && it.isObserved()).ifPresent(this::show);
                    return result;
                })
                .orElseThrow(() -> new StateMeshException(
                        DatabaseErrors.TIMEOUT,
                        "The database '" + name + "' is not in the requested state after " + timeout.toSeconds()
                                + " s. The zone keeps trying.",
                        shown.isEmpty() ? List.of() : List.of(shown),
                        List.of("statemesh databases info " + name, "statemesh logs " + DatabaseNames.server(name))));
    }

    private void show(DatabaseView database) {
        if (!database.message().isEmpty() && !database.message().equals(shown)) {
            shown = database.message();
            console.progress("  " + shown);
        }
    }
}
