// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.restore.DatabaseResize;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code databases resize}. */
@Command(description = "A change of CPU or memory restarts the server.")
final class ResizeDatabase extends DatabaseChange {
    @Mixin
    private final SizeFlags sizes = new SizeFlags();

    ResizeDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        if (sizes.isEmpty()) {
            throw new StateMeshException(CliErrors.USAGE, "No size was given.", "use --size, --cpu or --memory");
        }
        DatabaseView changed = console.perform(new DatabaseResize(databases, name).plan(sizes::applyTo));
        DatabaseView resized = await(databases, changed, ResizeDatabase::hasItsSize);
        boolean hasGrown = wait.wanted() && !hasItsSize(changed);
        return report("resized  database " + name, hasGrown ? watch(databases).afterGrowth(resized) : resized);
    }

    private static boolean hasItsSize(DatabaseView database) {
        return database.provisionedBytes() >= Quantities.bytes(database.spec().size());
    }
}
