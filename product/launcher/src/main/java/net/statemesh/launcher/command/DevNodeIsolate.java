// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.launcher.power.NodeState.Link;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code statemesh dev node isolate NODE}. */
@Command(
        description = {
            "The node's containers keep running.",
            "--from all: the node's interface goes down, so nothing can reach the node or its replicas.",
            "--from master: only traffic with the master is blocked (heartbeats, API, registry, logs, exec).",
            "Other nodes can still reach the node, and its replicas keep serving."
        },
        mixinStandardHelpOptions = true)
public final class DevNodeIsolate implements Callable<Integer> {
    /** Whom the node cannot reach. */
    enum From {
        master,
        all
    }

    private final Session session;

    @Mixin
    private final DevNodeTarget target = new DevNodeTarget();

    @Option(
            names = "--from",
            paramLabel = "WHOM",
            defaultValue = "all",
            description = "What to disconnect it from: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private From from = From.all;

    public DevNodeIsolate(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        return switch (from) {
            case all ->
                target.change(
                        session,
                        node -> node.isolate(Link.DOWN),
                        "is cut off from the network; its containers keep running",
                        "statemesh apps list (its replicas are replaced) · statemesh dev node start NODE");
            case master ->
                target.change(
                        session,
                        node -> node.isolate(Link.CUT_FROM_MASTER),
                        "is cut off from the master; other nodes can reach it, and its replicas keep serving",
                        "statemesh node list (nothing is replaced) · statemesh dev node start NODE");
        };
    }
}
