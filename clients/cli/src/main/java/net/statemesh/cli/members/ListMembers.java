// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code members list}. */
@Command(mixinStandardHelpOptions = true)
final class ListMembers implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    ListMembers(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            new Listing<Members.Member>(
                            List.of(
                                    Column.of("USER", Members.Member::user),
                                    Column.of(
                                            "ROLE",
                                            member -> member.role().word()
                                                    + (member.primary() ? " (primary)" : "")
                                                    + (member.revoked() ? " (revoked)" : ""))),
                            Members.Member::user,
                            Members.Member::document)
                    .print(
                            new Members(api, project.name(session)).all(),
                            output.format(),
                            session.console(),
                            "The project has no members. Next: statemesh members add USER --role developer");
        }
        return 0;
    }
}
