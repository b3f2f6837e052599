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

/** {@code statemesh node vouch}. */
@Command(
        description =
                "Moves a node that joined without an invitation to the highest trust tier. It is no longer challenged, and can run the pods of all projects. Only revoking the node undoes this.",
        mixinStandardHelpOptions = true)
public final class NodeVouchCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NODE", description = "Name of the node.")
    private String name = "";

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Kubeconfig of a cluster administrator (default: the one in the zone folder).")
    private @Nullable Path kubeconfig;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    public NodeVouchCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        NodeNames.require(name);
        if (confirmation.given(
                session, "Trust the operator of " + name + " with the pods and Secrets of any project?")) {
            new Cluster(kubeconfig == null ? ZoneChoice.ofAnyKind(session).kubeconfig() : kubeconfig)
                    .administer(client -> new NodeAdministration(client, Clock.systemUTC()).vouch(name));
            session.console().done(name + " is vouched for");
        }
        return 0;
    }
}
