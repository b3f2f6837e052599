// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.launcher.power.VirtualNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code statemesh dev node kill NODE}. */
@Command(
        description = {
            "Kills the agent, containerd and all containers at once, and takes the node's interface down.",
            "The zone starts a node's replicas elsewhere within seconds. A control machine has none, and the API can go down with it."
        },
        mixinStandardHelpOptions = true)
public final class DevNodeKill implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final DevNodeTarget target = new DevNodeTarget();

    public DevNodeKill(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        return target.change(
                session,
                VirtualNode::kill,
                "is powered off: all of its processes were killed",
                "statemesh apps list (its replicas move) · statemesh dev node start NODE");
    }
}
