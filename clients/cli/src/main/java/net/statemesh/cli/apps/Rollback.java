// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.Set;
import java.util.concurrent.Callable;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployResult;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.rollback.ApplicationRollback;
import net.statemesh.cli.output.OutputOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code apps rollback} deploys an earlier release's code and settings as a new release. */
@Command(mixinStandardHelpOptions = true)
public final class Rollback implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ApplicationName name = new ApplicationName();

    @Option(
            names = "--to",
            paramLabel = "RELEASE",
            description = "Release number (default: the previous release that served).")
    private @Nullable Long to;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public Rollback(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            String projectName = project.name(session);
            Deployer deployer = new BuildFlags().deployer(session, api, projectName, false);
            DeployOptions options = new DeployOptions(false, wait.wanted(), wait.timeout(), Set.of());
            Operation<DeployResult> rollback = new ApplicationRollback(
                            new Applications(api, projectName), _ -> deployer)
                    .plan(name.value(), to, options);
            session.console().show(rollback.plan());
            new DeployReport(session.console(), output.format(), false).print(rollback.run(session.console()));
        }
        return 0;
    }
}
