// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.api.Quantities;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.Expenses;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.machine.Json;

/** Changes the storage, the CPU or the memory of a database. */
public record DatabaseResize(ProjectDatabases databases, String name) {
    /** Plans the values that {@code sizes} writes into a spec. */
    public Operation<DatabaseView> plan(Consumer<ObjectNode> sizes) {
        DatabaseView current = databases.find(name);
        DatabaseSpec before = charged(current, current.spec());
        DatabaseSpec after = charged(
                current, resized(current, current.document().path("spec").deepCopy(), sizes));
        OperationPlan.Builder plan = OperationPlan.asking("Resize the database '" + name + "'?")
                .changes("The database '" + name + "' gets " + DatabaseCreation.resources(after) + ".")
                .stays("Its data stays.");
        if (Quantities.cpuMillis(before.cpu()) != Quantities.cpuMillis(after.cpu())
                || Quantities.bytes(before.memory()) != Quantities.bytes(after.memory())) {
            plan.stops("The server restarts, which closes its connections.");
        }
        new Expenses(databases.api(), databases.project())
                .plan(plan, List.of(server(before).spec()), List.of(server(after)));
        return new Operation<>(
                plan.build(), _ -> databases.change(name, (latest, spec) -> resized(latest, spec, sizes)));
    }

    /** A growth that the zone has not carried out can be withdrawn. */
    private DatabaseSpec resized(DatabaseView current, ObjectNode spec, Consumer<ObjectNode> sizes) {
        sizes.accept(spec);
        DatabaseSpec next = ProjectDatabases.validated(name, spec);
        long bytes = Quantities.bytes(next.size());
        if (bytes != Quantities.bytes(current.spec().size())
                && bytes <= current.provisionedBytes() - VolumeResize.ROUNDING_BYTES) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID,
                    "The storage size is '" + next.size() + "', but the volume has "
                            + Quantities.ofBytes(current.provisionedBytes()) + " and cannot shrink.");
        }
        return next;
    }

    /** Returns the spec with the size of a volume that has grown beyond it. */
    private static DatabaseSpec charged(DatabaseView current, DatabaseSpec spec) {
        return Quantities.bytes(spec.size()) >= current.provisionedBytes()
                ? spec
                : Json.standard()
                        .convertValue(
                                Json.<ObjectNode>tree(spec)
                                        .put(
                                                "size",
                                                Quantities.ofBytes(current.provisionedBytes())
                                                        .toString()),
                                DatabaseSpec.class);
    }

    private StorePart server(DatabaseSpec spec) {
        return StorePart.ofDatabase(name, spec).getFirst();
    }
}
