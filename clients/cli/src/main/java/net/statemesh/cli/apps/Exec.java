// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Environment;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Logs;
import net.statemesh.cli.client.ApiClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apps exec} runs a command in a replica and exits with its exit code. */
@Command(mixinStandardHelpOptions = true)
public final class Exec implements Callable<Integer> {
    private final Session session;

    @Parameters(index = "0", paramLabel = "NAME", description = "Application name or ID, or a unique prefix of either.")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "Command and its arguments.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = {"-i", "--stdin"},
            description = "Pass standard input to the command.")
    private boolean input;

    @Mixin
    private final Target target = new Target();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    public Exec(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        Environment environment = session.environment();
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            Logs.Source source = target.choose(applications, applications.find(name));
            AttachedCommand attached = new AttachedCommand(environment, api, applications.project(), source);
            return input ? attached.withStandardInput(command) : attached.withoutInput(command);
        }
    }
}
