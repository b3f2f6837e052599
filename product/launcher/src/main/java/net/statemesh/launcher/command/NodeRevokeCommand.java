// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.join.protocol.NodeNames;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh node revoke}. */
@Command(
        description =
                "Removes the node from the mesh and deletes its Node and its pods at once, or withdraws an unused invitation. To move its replicas without an interruption, drain it first.",
        mixinStandardHelpOptions = true)
public final class NodeRevokeCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NODE", description = "Name of the node.")
    private String name = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record. The node's operator can read it.")
    private String reason = "the zone's administrator gave no reason";

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Kubeconfig of a cluster administrator (default: the one in the zone folder).")
    private @Nullable Path kubeconfig;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    public NodeRevokeCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        NodeNames.require(name);
        if (confirmation.given(
                session, "Disconnect " + name + " from the zone, with its pods and its volume replicas?")) {
            new Cluster(kubeconfig == null ? ZoneChoice.ofAnyKind(session).kubeconfig() : kubeconfig)
                    .administer(client -> new NodeAdministration(client, Clock.systemUTC()).revoke(name, reason));
            session.console().done(name + " is revoked");
        }
        return 0;
    }
}
