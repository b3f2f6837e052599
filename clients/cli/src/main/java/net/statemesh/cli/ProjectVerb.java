// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.util.concurrent.Callable;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that works in one project and has {@code --output}. */
@Command(mixinStandardHelpOptions = true)
public abstract class ProjectVerb implements Callable<Integer> {
    protected final Session session;

    @Mixin
    protected final OutputOption output = new OutputOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    protected ProjectVerb(Session session) {
        this.session = session;
    }

    /** Returns the exit code. */
    protected abstract int runIn(ApiClient api, String project);

    @Override
    public final Integer call() {
        try (ApiClient api = session.api()) {
            return runIn(api, project.name(session));
        }
    }
}
