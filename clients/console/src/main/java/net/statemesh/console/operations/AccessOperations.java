// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import java.util.Map;
import java.util.function.Function;
import net.statemesh.cli.operation.Operation;

/** Changes of a project's members and payer. */
final class AccessOperations {
    static final Map<String, Function<OperationRequest, Operation<?>>> BY_NAME = Map.of();

    private AccessOperations() {}
}
