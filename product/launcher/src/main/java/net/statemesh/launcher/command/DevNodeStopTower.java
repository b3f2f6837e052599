// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.launcher.power.VirtualNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code statemesh dev node stop-tower NODE}. */
@Command(
        description =
                "The node keeps serving but submits no proofs, so the chain jails it and its replicas move to other nodes.",
        mixinStandardHelpOptions = true)
public final class DevNodeStopTower implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final DevNodeTarget target = new DevNodeTarget();

    public DevNodeStopTower(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        return target.change(
                session,
                VirtualNode::stopTower,
                "has stopped building its tower",
                "statemesh towers --watch (it is jailed within two minutes) · statemesh dev node start NODE");
    }
}
