// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.DatabaseValidation;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.Expenses;
import net.statemesh.cli.store.ProjectDatabases;

/** Creates a database. The result of the operation is the stored Database, which is not ready yet. */
public record DatabaseCreation(ProjectDatabases databases, String name) {
    public Operation<DatabaseView> plan(ObjectNode spec) {
        requireFreeName();
        DatabaseSpec checked = ProjectDatabases.validated(name, spec);
        OperationPlan.Builder plan = OperationPlan.asking("Create the database '" + name + "'?");
        describe(plan, checked);
        plan.changes(backups(checked));
        return new Operation<>(plan.build(), _ -> databases.create(name, spec));
    }

    /** Adds the size and the price, and throws if the project cannot afford them. */
    void describe(OperationPlan.Builder plan, DatabaseSpec spec) {
        plan.changes("The new database '" + name + "' has " + resources(spec) + ".");
        List<StorePart> parts = StorePart.ofDatabase(name, spec);
        // A volume that is adopted is charged already.
        List<ApplicationSpec> present = databases.volumes().all().stream()
                .filter(volume -> spec.adoptVolume()
                        && !volume.isDeleted()
                        && volume.name().equals(DatabaseNames.server(name)))
                .flatMap(volume -> NewVolume.parts(volume.name(), volume.sizeBytes()).stream())
                .map(StorePart::spec)
                .toList();
        new Expenses(databases.api(), databases.project()).plan(plan, present, parts);
    }

    static String resources(DatabaseSpec spec) {
        return spec.size() + " of storage, " + spec.cpu() + " CPU and " + spec.memory() + " of memory";
    }

    static String backups(DatabaseSpec spec) {
        DatabaseSpec.Backups backups = spec.backups();
        if (!backups.enabled()) {
            return "It has no backups.";
        }
        DatabaseSpec.OwnBucket own = backups.bucket();
        return "It is backed up every " + (spec.archives() ? Words.count(backups.intervalHours(), "hour") : "day")
                + " to "
                + (own == null ? "a bucket of the zone" : "a new folder in " + own.url())
                + ", and a restore can go back "
                + Words.count(backups.retentionDays(), "day") + ".";
    }

    void requireFreeName() {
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
}
