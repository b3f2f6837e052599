// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import java.util.Map;
import java.util.function.Function;
import net.statemesh.cli.operation.Operation;

/** Restores, snapshots and changes of databases. */
final class RestoreOperations {
    static final Map<String, Function<OperationRequest, Operation<?>>> BY_NAME = Map.of();

    private RestoreOperations() {}
}
