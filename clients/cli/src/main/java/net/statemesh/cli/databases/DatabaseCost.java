// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.cli.store.ProjectDatabases;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.output.Console;

/** Shows the price of a database, and refuses a change that the project's spend limit does not cover. */
record DatabaseCost(ProjectDatabases databases, Console console) {
    void admit(Optional<DatabaseSpec> before, DatabaseSpec after) {
        CostEstimate estimate = new CostEstimate(databases.api(), databases.project());
        ApplicationSpec server = application(after);
        estimate.admit(before.map(DatabaseCost::application).stream().toList(), List.of(server))
                .ifPresent(warning -> console.progress("  ! " + warning));
        String backups = after.archives() && after.backups().bucket() == null
                ? " The bucket for backups is charged separately."
                : "";
        estimate.line(server).ifPresent(line -> console.progress("  " + line + backups));
    }

    /** Returns the parts of the database's Application that have a price. */
    private static ApplicationSpec application(DatabaseSpec spec) {
        return ApplicationSpec.of(
                        ContainerSpec.of(DatabaseNames.CONTAINER, spec.engine().word())
                                .withResources(ComputeResources.exactly(spec.cpu(), spec.memory())))
                .volumes(List.of(new Mounts.Volume("data", "/data", spec.size(), null, false)))
                .build();
    }
}
