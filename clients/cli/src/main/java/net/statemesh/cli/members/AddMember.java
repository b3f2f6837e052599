// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import java.util.concurrent.Callable;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.access.MemberChanges;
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

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    AddMember(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ProjectRole chosen = ProjectRole.ofWord(role)
                .orElseThrow(() -> LoginErrors.error(
                        CliErrors.USAGE, "--role is '" + role + "', but must be owner, developer or viewer."));
        try (ApiClient api = session.api()) {
            Operation<String> change = new MemberChanges(api, project.name(session)).setRole(user, chosen);
            if (!confirmation.despite(session, change.plan())) {
                return 1;
            }
            change.run(session.console());
        }
        return 0;
    }
}
