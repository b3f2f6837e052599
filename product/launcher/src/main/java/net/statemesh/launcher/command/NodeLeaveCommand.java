// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.OperatorMachine;
import net.statemesh.launcher.join.BondReturn;
import net.statemesh.launcher.join.Leave;
import net.statemesh.launcher.join.Membership;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh node leave}. */
@Command(
        description =
                "Drains this machine, deregisters its tower, stops its services, and returns its bond. The operator key is kept.",
        mixinStandardHelpOptions = true)
public final class NodeLeaveCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--force",
            description =
                    "Continue if the zone or the chain is unavailable, or replicas have not moved after --timeout.")
    private boolean force;

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description = "JSON-RPC URL through which the bond is returned (default: as for the join).")
    private @Nullable String rpc;

    @Mixin
    private final OwnerKeyOption ownerKey = new OwnerKeyOption();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final StepTimeout timeout = new StepTimeout();

    public NodeLeaveCommand(Session session) {
        this.session = session;
    }

    private static boolean hasFailedLastChallenge() {
        try {
            return OperatorMachine.THIS.reputation().brief().challenges().stream()
                    .anyMatch(last -> !last.passed());
        } catch (StateMeshException _) {
            return false; // A node must be able to leave a zone that is unavailable.
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<Membership> found = Membership.read();
        if (found.isEmpty() && !BondReturn.isDue()) {
            session.console().done("unchanged: this machine has joined no zone");
            return 0;
        }
        RootOnly.require(session, command, "only root can stop the services of a node.");
        BondReturn bonds =
                new BondReturn(timeout.chain(session), ownerKey.unlock(session, command), timeout.steps(session));
        bonds.check();
        if (found.isPresent()) {
            Membership membership = found.get();
            if (BondReturn.isDue() && hasFailedLastChallenge()) {
                session.console()
                        .progress(
                                "Warning: this node failed its last challenge. If it leaves before it passes another, it loses the earnings that are held back.");
            }
            if (!confirmation.given(
                    session,
                    "Take " + membership.node() + " out of " + membership.zone()
                            + (membership.rpc().isEmpty() ? "?" : ", and permanently lose the height of its tower?"))) {
                return 0;
            }
            new Leave(membership, timeout.steps(session), force).run();
        }
        bonds.run(Optional.ofNullable(rpc), force);
        return 0;
    }
}
