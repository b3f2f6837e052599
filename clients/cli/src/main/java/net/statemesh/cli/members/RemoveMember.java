// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import java.util.concurrent.Callable;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.SelfReviews;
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
        String name = project.name(session);
        try (ApiClient api = session.api()) {
            String caller = new SelfReviews(api).name();
            if (!confirmation.despite(session, LeaveProject.pauseWithout(api, name, UserNames.canonical(user)))) {
                return 1;
            }
            if (UserNames.canonical(user).equals(caller)) {
                LeaveProject.leave(session, api, name, caller);
                return 0;
            }
            new Members(api, name).remove(user);
        }
        session.console().done("removed  " + UserNames.canonical(user) + " from project " + name);
        session.console()
                .progress(
                        "  Change the Secrets that they knew, and review the remaining deploy tokens: statemesh tokens list --project "
                                + name);
        return 0;
    }
}
