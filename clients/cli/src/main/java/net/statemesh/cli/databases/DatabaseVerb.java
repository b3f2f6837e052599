// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import picocli.CommandLine.Parameters;

/** A command for one database. */
abstract class DatabaseVerb extends ProjectVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the database.")
    String name = "";

    DatabaseVerb(Session session) {
        super(session);
    }

    /** Returns the exit code. */
    abstract int run(ProjectDatabases databases, Console console);

    @Override
    protected final int runIn(ApiClient api, String project) {
        return run(new ProjectDatabases(api, project), session.console());
    }

    /** Prints the database if the user asked for a document or its name, and returns whether it did. */
    final boolean print(DatabaseView database) {
        return output.print(session.console(), database.name(), database::document);
    }
}
