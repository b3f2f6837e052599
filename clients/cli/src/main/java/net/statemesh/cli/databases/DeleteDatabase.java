// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.DatabaseDeletion;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.Archives;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code databases delete}. */
final class DeleteDatabase extends DatabaseChange {
    @Option(
            names = "--backups",
            description =
                    "Also delete the passphrase and the backups in the zone. If NAME is a deleted database or its archive, they are erased now.")
    private boolean withBackups;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    DeleteDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        DatabaseDeletion deletions = new DatabaseDeletion(databases);
        if (withBackups && databases.byName(name).isEmpty()) {
            return deleteArchive(deletions.planArchive(name, wait.timeout()), console);
        }
        Operation<DatabaseView> deletion = deletions.plan(name, withBackups);
        if (!confirmation.given(session, deletion.plan())) {
            return 1;
        }
        DatabaseView database = deletion.run(console);
        if (wait.wanted()) {
            watch(databases).gone(database);
        }
        console.done((wait.wanted() ? "deleted  database " : "deleting database ") + name);
        database.backups()
                .filter(_ -> !withBackups)
                .ifPresent(backups -> console.progress("  kept  its backups; to erase them: statemesh databases delete "
                        + backups.archive() + " --backups"));
        print(database);
        return 0;
    }

    private int deleteArchive(Operation<Archives.Archive> deletion, Console console) {
        if (!confirmation.given(session, deletion.plan())) {
            return 1;
        }
        Archives.Archive archive = deletion.run(console);
        output.print(console, archive.name(), () -> Json.tree(archive));
        return 0;
    }
}
