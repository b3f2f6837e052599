// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.DatabaseView;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Quantities;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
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
        DatabaseView changed = databases.change(name, (current, spec) -> {
            sizes.applyTo(spec);
            DatabaseSpec next = ProjectDatabases.validated(name, spec);
            // A growth that the zone has not carried out can be withdrawn.
            if (Quantities.bytes(next.size())
                    < Math.min(
                            provisioned(current),
                            Quantities.bytes(current.spec().size()))) {
                throw new StateMeshException(
                        DatabaseErrors.INVALID,
                        "--size is '" + next.size() + "', but the volume has " + Sizes.binary(provisioned(current))
                                + " and cannot shrink.");
            }
            new DatabaseCost(databases, console).admit(Optional.of(current.spec()), next);
        });
        DatabaseView resized = await(databases, changed, ResizeDatabase::hasItsSize);
        boolean hasGrown = wait.wanted() && !hasItsSize(changed);
        return report("resized  database " + name, hasGrown ? watch(databases).afterGrowth(resized) : resized);
    }

    private static boolean hasItsSize(DatabaseView database) {
        return provisioned(database) >= Quantities.bytes(database.spec().size());
    }

    private static long provisioned(DatabaseView database) {
        return Objects.requireNonNullElse(database.status().volumeBytes(), 0L);
    }
}
