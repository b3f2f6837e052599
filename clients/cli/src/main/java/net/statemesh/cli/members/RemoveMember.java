// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import java.util.concurrent.Callable;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.ConsoleClient;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.access.MemberChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code members remove}. */
@Command(mixinStandardHelpOptions = true)
final class RemoveMember implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "USER", description = "User name or wallet address.")
    private String user = "";

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    RemoveMember(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            return remove(session, confirmation, new MemberChanges(api, project.name(session)), user);
        }
    }

    static int remove(Session session, Confirmation confirmation, MemberChanges members, String user) {
        ApiClient api = members.api();
        String path = "/api/projects/" + ApiPaths.encode(members.project()) + "/members/" + ApiPaths.encode(user);
        Operation<String> removal = members.remove(
                user,
                () -> ConsoleClient.of(api, session.context().publicAuthority())
                        .call("DELETE", path, api.who().token()));
        if (!confirmation.despite(session, removal.plan())) {
            return 1;
        }
        removal.run(session.console());
        return 0;
    }
}
