// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.Hostnames;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.CreatedAccounts;
import net.statemesh.cli.access.Users;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.text.Nearest;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users revoke}. The user's projects and their workloads stay. */
@Command(mixinStandardHelpOptions = true)
public final class RevokeUser implements Callable<Integer> {
    private enum Extent {
        CREATED,
        ALL,
        NONE
    }

    private final Session session;

    @Parameters(paramLabel = "NAME", description = "Name of the user.")
    private String name = "";

    @Option(
            names = "--tokens",
            paramLabel = "WHICH",
            description =
                    "Deploy tokens and service account tokens to revoke: created (by the user; default), all (in the user's projects) or none.")
    private Extent tokens = Extent.CREATED;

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
            Optional<Users.User> existing = users.find(name);
            // A mistyped name must not look like a successful revocation, but an interrupted one can be repeated.
            Users.User user = existing.or(
                            () -> accounts(api).stream().findAny().map(_ -> new Users.User(name, List.of(), "", "")))
                    .orElseThrow(() -> new StateMeshException(
                            ClientErrors.NOT_FOUND,
                            "There is no user '" + name + "'.",
                            Nearest.didYouMean(
                                    name,
                                    users.all().stream().map(Users.User::name).toList()),
                            List.of("statemesh users list")));
            boolean blocked = existing.isPresent() && users.revoke(name);
            session.console().done("revoked  user " + name);
            if (blocked) {
                session.console()
                        .progress(
                                "  The user cannot sign in again while the list 'blocked' of statemesh users settings has the name.");
            }
            revokeTokens(api);
            session.console().progress("  The zone suspends the Git connections that the user changed last.");
            for (String project : user.projects()) {
                session.console()
                        .progress("  Project " + project
                                + " keeps running, with its members and Secrets. To review its remaining tokens, run: statemesh tokens list --project "
                                + project);
            }
            if (output.format().isDocument()) {
                session.console().result(Documents.text(Json.tree(user), output.format()));
            }
        }
        return 0;
    }

    private List<JsonNode> accounts(ApiClient api) {
        return tokens == Extent.NONE || !Hostnames.isDnsLabel(name)
                ? List.of()
                : new CreatedAccounts(api, name).find(tokens == Extent.ALL);
    }

    private void revokeTokens(ApiClient api) {
        List<JsonNode> accounts = accounts(api);
        CreatedAccounts created = new CreatedAccounts(api, name);
        accounts.forEach(account -> session.console().done("revoked  " + created.revoke(account)));
        if (!accounts.stream().allMatch(CreatedAccounts::isDeployToken)) {
            session.console().progress("  Restart the pods that call the API with these service accounts.");
        }
    }
}
