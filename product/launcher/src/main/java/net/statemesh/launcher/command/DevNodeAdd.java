// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.launcher.up.ZoneLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh dev node add NAME}. */
@Command(
        description =
                "Prints the machine's address. Give it a role with 'statemesh dev node exec', for example by running 'zone join' in it.",
        mixinStandardHelpOptions = true)
public final class DevNodeAdd implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "NAME", description = "One of " + NetworkPlan.EXTRA_NAMES + ".")
    private String name = "";

    public DevNodeAdd(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        RootOnly.require(session, command);
        ZoneFolder folder = ZoneChoice.existing(session);
        Engine.KUBERNETES.require(folder, "dev node add");
        try (ZoneLock _ = ZoneLock.take(folder)) {
            ZoneRecord running =
                    NamespaceMachine.named(folder, Engine.CONTROL_MACHINE).zone();
            session.console()
                    .result(NamespaceMachine.add(folder, running, name).node().address());
        }
        return 0;
    }
}
