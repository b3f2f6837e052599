// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.join.NodeControl;
import net.statemesh.launcher.join.NodeSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The commands with which an operator controls the node that they run on. */
public final class NodeOperatorCommands {
    private NodeOperatorCommands() {}

    public static CommandEntry set() {
        return CommandEntry.leaf("set", "Change or show this node's limits and what it refuses to run.", Change::new);
    }

    public static CommandEntry pause() {
        return CommandEntry.leaf("pause", "Drain this node for a limited time of maintenance.", Pause::new);
    }

    public static CommandEntry resume() {
        return CommandEntry.leaf("resume", "End this node's maintenance pause.", Resume::new);
    }

    public static CommandEntry workloads() {
        return CommandEntry.leaf(
                "workloads", "Show what runs on this node and what it earns.", NodeWorkloadsCommand::new);
    }

    @Command(
            description =
                    "Options that you leave out keep their values, and an empty value removes a setting. Replicas that the node no longer accepts move to other nodes.",
            mixinStandardHelpOptions = true)
    static final class Change implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Mixin
        private final OperatorOptions options = new OperatorOptions();

        @Mixin
        private final StepTimeout timeout = new StepTimeout();

        @Mixin
        private final OutputOption output = new OutputOption();

        Change(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            NodeSettings changes = options.given("", "");
            NodeFolder.State state = NodeAlertsCommands.enrollment(session, command);
            if (!changes.network().isEmpty() || !changes.operator().isEmpty()) {
                new NodeControl(state, timeout.steps(session)).change(changes);
            }
            Map<String, String> settings = NodeControl.settings();
            if (output.format().isDocument()) {
                session.console().result(Documents.render(output.format(), settings));
            } else if (settings.isEmpty()) {
                session.console().result("This node has the default settings.");
            } else {
                settings.forEach((name, value) -> session.console().result("--" + name + " " + value));
            }
            return 0;
        }
    }

    @Command(
            description =
                    "Waits until the replicas have moved and no volume depends on the node. Once a week, the zone excuses the proofs that an elected node misses in a pause.",
            mixinStandardHelpOptions = true)
    static final class Pause implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Mixin
        private final StepTimeout timeout = new StepTimeout();

        @Option(
                names = "--for",
                paramLabel = "TIME",
                defaultValue = "1h",
                converter = WaitOptions.Converter.class,
                description = "Length of the pause, from 1m to 4h (default: ${DEFAULT-VALUE}).")
        private Duration length = Duration.ZERO;

        Pause(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (length.toMinutes() < 1 || length.compareTo(OperatorSettings.MAX_PAUSE) > 0) {
                throw new StateMeshException(
                        OperatorSettings.INVALID,
                        "--for '"
                                + command.findOption("--for")
                                        .originalStringValues()
                                        .getLast() + "' is not accepted.",
                        "use 1m to 4h");
            }
            new NodeControl(NodeAlertsCommands.enrollment(session, command), timeout.steps(session)).pause(length);
            return 0;
        }
    }

    @Command(description = "A cordon by the zone's administrator stays in force.", mixinStandardHelpOptions = true)
    static final class Resume implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Mixin
        private final StepTimeout timeout = new StepTimeout();

        Resume(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            new NodeControl(NodeAlertsCommands.enrollment(session, command), timeout.steps(session)).resume();
            return 0;
        }
    }
}
