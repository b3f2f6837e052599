// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation;

import java.util.function.Function;

/**
 * A change that has been checked and planned. The method that creates it only reads, and throws if the input is invalid
 * or the zone would refuse it. Nothing changes before {@link #run}.
 *
 * @param <R> the result of the change
 */
public final class Operation<R> {
    private final OperationPlan plan;
    private final Function<DeployListener, R> change;

    public Operation(OperationPlan plan, Function<DeployListener, R> change) {
        this.plan = plan;
        this.change = change;
    }

    public OperationPlan plan() {
        return plan;
    }

    /** Makes the change, and reports each completed step as {@link DeployListener#done}. */
    public R run(DeployListener listener) {
        return change.apply(listener);
    }
}
