// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import java.util.concurrent.Callable;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.client.ApiClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code members add}. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  statemesh members add bob --role developer --project shop"})
final class AddMember implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "USER", description = "User name or wallet address.")
    private String user = "";

    @Option(names = "--role", paramLabel = "ROLE", description = "owner, developer or viewer (default: viewer).")
    private String role = ProjectRole.VIEWER.word();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    AddMember(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ProjectRole chosen = ProjectRole.ofWord(role)
                .orElseThrow(() -> LoginErrors.error(
                        CliErrors.USAGE, "--role is '" + role + "', but must be owner, developer or viewer."));
        String name = project.name(session);
        try (ApiClient api = session.api()) {
            new Members(api, name).set(user, chosen);
        }
        session.console().done(UserNames.canonical(user) + " has the role " + role + " in project " + name);
        return 0;
    }
}
