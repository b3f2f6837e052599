// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.text.Nearest;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code users revoke}. The user's projects and their workloads stay. */
@Command(mixinStandardHelpOptions = true)
public final class RevokeUser implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NAME", description = "Name of the user.")
    private String name = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    public RevokeUser(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Users users = new Users(api);
            name = UserNames.canonical(name);
            // A mistyped name must not look like a successful revocation.
            Users.User user = users.find(name)
                    .orElseThrow(() -> new StateMeshException(
                            ClientErrors.NOT_FOUND,
                            "There is no user '" + name + "'.",
                            Nearest.didYouMean(
                                    name,
                                    users.all().stream().map(Users.User::name).toList()),
                            List.of("statemesh users list")));
            boolean blocked = users.revoke(name);
            session.console().done("revoked  user " + name);
            if (blocked) {
                session.console()
                        .progress(
                                "  The user cannot sign in again while the list 'blocked' of statemesh users settings has the name.");
            }
            for (String project : user.projects()) {
                session.console()
                        .progress("  Project " + project
                                + " keeps running, and its deploy tokens stay valid: statemesh tokens list --project "
                                + project);
            }
            if (output.format().isDocument()) {
                session.console().result(Documents.text(Json.tree(user), output.format()));
            }
        }
        return 0;
    }
}
