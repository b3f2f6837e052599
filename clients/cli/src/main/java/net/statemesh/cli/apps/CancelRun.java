// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.RunErrors;
import net.statemesh.cli.application.Runs;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code runs cancel} stops a run, and keeps the Run and its output. */
@Command(mixinStandardHelpOptions = true)
public final class CancelRun implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "RUN", description = "Name of the run.")
    private String name = "";

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public CancelRun(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Runs runs = new Runs(api, project.name(session));
            if (runs.find(name).status().phase().isOver()) {
                session.console().done(name + "  had already finished");
                return 0;
            }
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.putObject("spec").put("cancelled", true);
            api.mergePatch(ApiPaths.runs(runs.project()) + "/" + ApiPaths.encode(name), patch);
            if (wait.wanted()
                    && runs.await(
                                    name,
                                    wait.timeout(),
                                    run -> run.status().phase().isOver())
                            .isEmpty()) {
                throw new StateMeshException(
                        RunErrors.TIMEOUT,
                        "'" + name + "' is still terminating after "
                                + wait.timeout().toSeconds() + " s.",
                        "statemesh runs list");
            }
            session.console().done(name + "  cancelled");
        }
        return 0;
    }
}
