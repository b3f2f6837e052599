// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.rollback;

import java.util.function.Function;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Releases;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployResult;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import org.jspecify.annotations.Nullable;

/**
 * Plans a rollback with a dry run of it, so that the plan fails wherever the rollback would.
 *
 * @param deployers returns the deployer of the same project that carries the rollback out
 */
public record ApplicationRollback(Applications applications, Function<DeployListener, Deployer> deployers) {
    /** Without a release number, it returns to the newest release that served, other than the current one. */
    public Operation<DeployResult> plan(String nameOrId, @Nullable Long to, DeployOptions options) {
        ApplicationView application = applications.find(nameOrId);
        ManagedApplications.rejectChange(application.object());
        String name = application.name();
        long release = Releases.of(applications, application).rollbackTarget(to).number();
        ApplicationSpec next =
                Statuses.spec(Deployer.inServer(applications.api(), applications.project(), DeployListener.SILENT)
                        .planRollback(name, release)
                        .applications()
                        .getFirst()
                        .manifest());
        OperationPlan.Builder plan = OperationPlan.asking("Roll '" + name + "' back to release " + release + "?");
        new RollbackEffects(Statuses.spec(application.object()), next).describe(release, plan);
        new CostEstimate(applications.api(), applications.project()).line(next).ifPresent(plan::costs);
        return new Operation<>(
                plan.build(), listener -> deployers.apply(listener).rollback(name, release, options));
    }
}
