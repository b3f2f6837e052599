// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import java.util.concurrent.Callable;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.operation.access.MemberChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code members leave}. */
@Command(mixinStandardHelpOptions = true)
final class LeaveProject implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    LeaveProject(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            int code = RemoveMember.remove(
                    session, confirmation, new MemberChanges(api, project.name(session)), new SelfReviews(api).name());
            if (code == 0) {
                session.console().progress("  To choose another project: statemesh projects list");
            }
            return code;
        }
    }
}
