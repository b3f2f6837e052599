// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.concurrent.Callable;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Runs;
import net.statemesh.cli.client.ApiClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code runs logs}. */
@Command(mixinStandardHelpOptions = true)
public final class FollowRun implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "RUN", description = "Name of the run.")
    private String name = "";

    @Mixin
    private final ProjectOption project = new ProjectOption();

    public FollowRun(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Runs runs = new Runs(api, project.name(session));
            return runs.follow(runs.find(name), new ConsoleListener(session.console()), session.console()::result);
        }
    }
}
