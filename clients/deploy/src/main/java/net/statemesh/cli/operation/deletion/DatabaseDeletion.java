// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.Archives;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectBuckets;
import net.statemesh.cli.store.ProjectDatabases;

/** Deletes a database, or the archive of a deleted one. Files in a customer's own bucket stay. */
public record DatabaseDeletion(ProjectDatabases databases) {
    /** The operation ends when the zone has the request. */
    public Operation<DatabaseView> plan(String name, boolean withBackups) {
        DatabaseView database = databases.find(name);
        databases.api().checkDeletion(databases.lookup().path(name));
        Optional<DatabaseStatus.Backups> backups = database.backups();
        OperationPlan.Builder plan = OperationPlan.asking("Delete the database '" + name + "'"
                        + (backups.isEmpty() ? "?" : withBackups ? " and its backups?" : " and keep its backups?"))
                .changes("The database '" + name + "' is deleted"
                        + (withBackups && backups.isPresent()
                                ? " with its backups in the zone and their passphrase"
                                : "")
                        + (database.status().hasBeenReady()
                                ? ". It " + Sentences.RECOVERABLE + "."
                                : ". It has no data yet."))
                .stops("Its server stops, and its password no longer works.");
        new Charges(databases.api(), databases.project()).endFor(StorePart.ofDatabase(name, database.spec()), plan);
        if (!withBackups) {
            backups.ifPresent(kept -> describeKept(database, kept, plan));
        }
        return new Operation<>(plan.build(), _ -> {
            databases.delete(name, withBackups);
            return database;
        });
    }

    private void describeKept(DatabaseView database, DatabaseStatus.Backups backups, OperationPlan.Builder plan) {
        plan.stays("Its backups stay in the archive '" + backups.archive() + "', and do not expire."
                + (backups.windows().isEmpty()
                        ? ""
                        : " They reach until " + backups.windows().getLast().to() + "."));
        if (database.spec().backups().bucket() == null) {
            new Charges(databases.api(), databases.project())
                    .continueFor("The archive", List.of(StorePart.OBJECT_SERVER), plan);
        }
    }

    /**
     * Erases an archive now.
     *
     * @param name of the archive or of its deleted database
     * @param timeout for the deletion of its bucket
     */
    public Operation<Archives.Archive> planArchive(String name, Duration timeout) {
        Archives.Archive archive = new Archives(databases).find(name);
        ProjectBuckets buckets = new ProjectBuckets(databases.api(), databases.project());
        Optional<BucketView> bucket =
                databases.api().find(buckets.path(archive.name())).map(BucketView::new);
        bucket.ifPresent(_ -> databases.api().checkDeletion(buckets.path(archive.name())));
        requireUnneeded(archive);
        OperationPlan.Builder plan = OperationPlan.asking(
                        "Erase the backups and the passphrase of the deleted database '" + archive.database() + "'?")
                .changes("The archive '" + archive.name() + "' of the deleted database '" + archive.database()
                        + "' is erased with its passphrase. This cannot be undone.");
        if (bucket.isEmpty()) {
            plan.stays("Backups in your own bucket stay, but can be read only with a copy of the passphrase.");
        }
        return new Operation<>(plan.build(), listener -> {
            bucket.ifPresent(present -> BucketDeletion.erase(buckets, present, timeout));
            databases.api().delete(databases.secretPath(archive.name()));
            listener.done("deleted  archive " + archive.name());
            return archive;
        });
    }

    /** The zone guards an archive's bucket, but an archive in a customer's own bucket has only its passphrase here. */
    private void requireUnneeded(Archives.Archive archive) {
        if (!archive.databaseDeleted()) {
            throw new StateMeshException(
                    DatabaseErrors.IN_USE,
                    "The archive '" + archive.name() + "' belongs to the database '" + archive.database()
                            + "', which still exists.",
                    "statemesh databases backups");
        }
        if (databases.all().stream()
                .filter(database -> !database.status().hasBeenReady())
                .map(database ->
                        database.document().at("/spec/restore/database").asText())
                .anyMatch(List.of(archive.name(), archive.database())::contains)) {
            throw new StateMeshException(
                    DatabaseErrors.IN_USE,
                    "A database is being restored from '" + archive.name() + "'.",
                    "statemesh databases list");
        }
    }
}
