// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.util.function.Predicate;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import picocli.CommandLine.Mixin;

/** A command that changes one database, and can wait for the result. */
abstract class DatabaseChange extends DatabaseVerb {
    @Mixin
    final WaitOptions wait = new WaitOptions();

    DatabaseChange(Session session) {
        super(session);
    }

    final DatabaseWatch watch(ProjectDatabases databases) {
        return new DatabaseWatch(databases, session.console(), name, wait.timeout());
    }

    /** Waits for a stored change unless {@code --no-wait} is given. */
    final DatabaseView await(ProjectDatabases databases, DatabaseView changed, Predicate<DatabaseView> isComplete) {
        return wait.wanted() ? watch(databases).completed(isComplete) : changed;
    }

    /** Prints the result with the database's warning, and returns the exit code. */
    final int report(String result, DatabaseView database) {
        session.console().done(wait.wanted() ? result : "accepted the request for database " + name);
        if (wait.wanted()) {
            database.details().forEach(warning -> session.console().progress("  ! " + warning));
        }
        print(database);
        return 0;
    }
}
