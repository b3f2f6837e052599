// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import java.util.concurrent.Callable;
import net.statemesh.api.SystemNames;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.ProjectDeletion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code projects delete}. */
@Command(mixinStandardHelpOptions = true)
public final class DeleteProject implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NAME", description = "Full name of the project.")
    private String name = "";

    @Option(
            names = "--stores",
            description =
                    "Also delete its databases, file systems, buckets and volumes. Otherwise a project that has any is refused.")
    private boolean withStores;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public DeleteProject(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Operation<Boolean> deletion = new ProjectDeletion(
                            api, name, () -> SelfServiceProjects.delete(session, api, name))
                    .plan(withStores);
            if (!confirmation.given(session, deletion.plan())) {
                return 1;
            }
            boolean canWatch = deletion.run(session.console());
            if (canWatch && wait.wanted()) {
                new ProjectWait(api).gone(name, wait.timeout());
            }
        }
        if (session.context().project().value().equals(name)) {
            ZoneContext.useProject(session.environment().home(), SystemNames.DEFAULT_PROJECT);
        }
        session.console().done("deleted  project " + name);
        return 0;
    }
}
