// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.time.Clock;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.launcher.power.NodeState;
import net.statemesh.launcher.power.VirtualNode;
import net.statemesh.launcher.up.ZoneLock;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Mixin of the verbs of {@code statemesh dev node}: which node, and how its new state is told. */
final class DevNodeTarget {
    /** What is done to a node. */
    @FunctionalInterface
    interface Change {
        NodeState to(VirtualNode node) throws IOException;
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "NODE", description = "Name of the virtual node.")
    private String name = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    /**
     * Does it, and says so.
     *
     * @param sentence what is true afterwards
     * @param next what to do with it, unless it is a control machine
     */
    int change(Session session, Change change, String sentence, String next) throws IOException {
        RootOnly.require(session, command);
        ZoneFolder folder = ZoneChoice.existing(session);
        boolean isControlMachine = isControlMachine(folder);
        NodeState state;
        try (ZoneLock _ = ZoneLock.take(folder)) {
            state = change.to(VirtualNode.of(folder, name, Clock.systemUTC()));
        }
        if (output.format().isDocument()) {
            session.console().result(Documents.render(output.format(), state));
        } else {
            session.console().done(name + " " + sentence);
            session.console().progress("");
            Typed typed = Typed.by(session.environment().variables());
            session.console()
                    .progress("  Next: "
                            + typed.advice(
                                    (isControlMachine ? nextForControlMachine(state) : next).replace("NODE", name)));
        }
        return 0;
    }

    private boolean isControlMachine(ZoneFolder folder) throws IOException {
        return Engine.of(folder) == Engine.KUBERNETES
                && ControlMachine.isIn(
                        new ZoneFolder(NamespaceMachine.named(folder, name).onHost(ControlMachine.FOLDER)));
    }

    /** It has no replicas, and the commands that need the API may fail without it. */
    private static String nextForControlMachine(NodeState state) {
        return state.power() && state.link() == NodeState.Link.UP
                ? "statemesh status (it shows when the control plane is ready)"
                : "statemesh status (replicas keep running, but the API and this machine's router can be down) · statemesh dev node start NODE";
    }
}
