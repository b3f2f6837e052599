// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.cli.store.Archives;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.DatabaseView;
import java.util.List;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.output.Console;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code databases delete}. */
final class DeleteDatabase extends DatabaseChange {
    @Option(
            names = "--backups",
            description =
                    "Also erase the passphrase and the backups in the zone. NAME can then be a deleted database or its archive.")
    private boolean withBackups;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    DeleteDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        if (withBackups && databases.byName(name).isEmpty()) {
            return deleteArchive(new Archives(databases), console);
        }
        DatabaseView database = databases.find(name);
        requireUnused(databases);
        String outcome = database.backups()
                .filter(backups -> !withBackups && !backups.windows().isEmpty())
                .map(backups -> "keep its backups, which reach until "
                        + backups.windows().getLast().to())
                .orElse("erase its data for good");
        if (!confirmation.given(session, "Delete the database '" + name + "' and " + outcome + "?")) {
            return 1;
        }
        databases.delete(name, withBackups);
        if (wait.wanted()) {
            watch(databases).gone(database);
        }
        console.done((wait.wanted() ? "deleted  database " : "deleting database ") + name);
        if (!withBackups && database.backups().isPresent()) {
            console.progress("  Its backups stay, and so does their cost, until you run: statemesh databases delete "
                    + DatabaseNames.archive(name, database.uid()) + " --backups");
        }
        print(database);
        return 0;
    }

    private int deleteArchive(Archives archives, Console console) {
        Archives.Archive archive = archives.find(name);
        if (!archive.databaseDeleted()) {
            throw new StateMeshException(
                    DatabaseErrors.IN_USE,
                    "The archive '" + name + "' belongs to the database '" + archive.database()
                            + "', which still exists.",
                    "statemesh databases backups");
        }
        if (!confirmation.given(
                session,
                "Erase the backups and the passphrase of the deleted database '" + archive.database() + "'?")) {
            return 1;
        }
        archives.delete(archive);
        console.done("deleted  archive " + archive.name());
        output.print(console, archive.name(), () -> Json.tree(archive));
        return 0;
    }

    private void requireUnused(ProjectDatabases databases) {
        List<Dependent> users = ProjectDependents.read(databases.api(), databases.project())
                .withoutReplicas()
                .ofDatabase(name);
        if (!users.isEmpty()) {
            Dependent user = users.getFirst();
            throw new StateMeshException(
                    DatabaseErrors.IN_USE,
                    "Workloads use the database '" + name + "'.",
                    users.stream().map(Dependent::toString).toList(),
                    List.of(
                            user.kind() == Dependent.Kind.APPLICATION
                                    ? "statemesh deploy " + user.name() + " --database ''"
                                    : "delete " + user + ", or remove its reference to the database's Secret"));
        }
    }
}
