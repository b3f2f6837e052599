// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.launcher.join.Leave;
import net.statemesh.launcher.join.Membership;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh node leave}. */
@Command(
        description =
                "Moves this machine's replicas away, ends its tower, and stops its services. The key of its account stays.",
        mixinStandardHelpOptions = true)
public final class NodeLeaveCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--force",
            description = "Go on when the zone or the chain is away, or replicas have not moved after --timeout.")
    private boolean force;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final StepTimeout timeout = new StepTimeout();

    public NodeLeaveCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<Membership> found = Membership.read();
        if (found.isEmpty()) {
            session.console().done("unchanged: this machine has joined no zone");
            return 0;
        }
        RootOnly.require(session, command, "the services of a node are root's to stop.");
        Membership membership = found.get();
        if (confirmation.given(
                session,
                "Take " + membership.node() + " out of " + membership.zone()
                        + ", and lose the height of its tower for good?")) {
            new Leave(membership, timeout.steps(session), force).run();
        }
        return 0;
    }
}
