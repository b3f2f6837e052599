// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.projects.ProjectLookup;
import net.statemesh.cli.yaml.Encodings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code login}. The credentials come from standard input, so that they appear in no argument list or shell history. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Reads the credentials from standard input, or prompts for them on a terminal.",
            "With --data DIR, stores them in DIR and leaves the current context unchanged.",
            "",
            "Example:",
            "  statemesh login < alice.credentials"
        })
public final class Login implements Callable<Integer> {
    private static final int MAX_INPUT_BYTES = 256 << 10;

    private final Session session;

    /** Accepted only to refuse it without repeating it: a usage error would print the credentials. */
    @Parameters(hidden = true)
    private List<String> misplaced = new ArrayList<>();

    @Mixin
    private final OutputOption output = new OutputOption();

    public Login(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        if (!misplaced.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "statemesh login takes no arguments, because other processes can read them.",
                    List.of(),
                    List.of("statemesh login < FILE"));
        }
        UserCredentials user = UserCredentials.read(input());
        List<String> projects;
        try (ApiClient api = new ApiClient(user.identity())) {
            projects = ProjectLookup.names(api);
        }
        String project = projects.isEmpty() ? SystemNames.DEFAULT_PROJECT : projects.getFirst();
        Path home = session.environment().home();
        Path chosen = session.options().data();
        LoginFolder folder = chosen == null
                ? LoginFolder.below(home, user)
                : new LoginFolder(chosen.toAbsolutePath().normalize());
        folder.store(user, project);
        session.console().done("logged in to zone " + user.zone() + " as " + user.name() + ", until " + user.expires());
        if (chosen == null) {
            ZoneContext.useLogin(home, folder.path(), project);
            explainContext(user, projects);
        }
        session.console().progress("  For kubectl and Helm: export KUBECONFIG=" + folder.kubeconfig());
        if (output.format().isDocument()) {
            ObjectNode document = JsonNodeFactory.instance
                    .objectNode()
                    .put("name", user.name())
                    .put("zone", user.zone())
                    .put("expires", user.expires())
                    .put("kubeconfig", folder.kubeconfig().toString());
            projects.forEach(document.putArray("projects")::add);
            session.console().result(Documents.text(document, output.format()));
        }
        return 0;
    }

    private void explainContext(UserCredentials user, List<String> projects) {
        Console console = session.console();
        if (projects.isEmpty()) {
            console.progress(
                    "  You own no project yet. Ask the zone administrator to run: statemesh projects create PROJECT --owner "
                            + user.name());
        } else {
            console.done("current  project " + projects.getFirst());
        }
        for (String variable : List.of(DeployToken.VARIABLE, ZoneContext.DATA_VARIABLE)) {
            if (!session.environment().variables().getOrDefault(variable, "").isBlank()) {
                console.progress("  warning: " + variable + " is set and takes precedence over this login");
            }
        }
    }

    private String input() throws IOException {
        Environment environment = session.environment();
        if (!environment.inIsTerminal()) {
            return Encodings.text(environment.in().readNBytes(MAX_INPUT_BYTES));
        }
        environment.err().print("Paste your credentials (they are not shown): ");
        environment.err().flush();
        String line = HiddenLine.read(environment.in(), MAX_INPUT_BYTES);
        environment.err().println();
        return line;
    }
}
