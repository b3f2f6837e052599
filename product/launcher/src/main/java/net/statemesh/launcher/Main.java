// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Commands;
import net.statemesh.cli.Environment;
import net.statemesh.cli.output.ErrorPage;
import net.statemesh.launcher.command.ChainRollbackCommand;
import net.statemesh.launcher.command.ComponentLogsCommand;
import net.statemesh.launcher.command.DevNodeIsolate;
import net.statemesh.launcher.command.DevNodeKill;
import net.statemesh.launcher.command.DevNodeStart;
import net.statemesh.launcher.command.DevNodeStopTower;
import net.statemesh.launcher.command.DoctorCommand;
import net.statemesh.launcher.command.DownCommand;
import net.statemesh.launcher.command.NodeJoinCommand;
import net.statemesh.launcher.command.NodeLeaveCommand;
import net.statemesh.launcher.command.NodePreflightCommand;
import net.statemesh.launcher.command.NodeShieldCommand;
import net.statemesh.launcher.command.StatusCommand;
import net.statemesh.launcher.command.TrustCommand;
import net.statemesh.launcher.command.UpCommand;
import net.statemesh.launcher.command.ZoneChartCommand;
import net.statemesh.launcher.command.ZoneFolderCommand;
import net.statemesh.launcher.command.ZoneImageCommand;
import net.statemesh.launcher.command.ZoneInstallCommand;
import net.statemesh.launcher.command.ZoneInviteCommand;
import net.statemesh.launcher.command.ZoneUninstallCommand;
import net.statemesh.launcher.person.Surroundings;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.program.Programs;

/** The program behind {@code ./statemesh}: the commands of people, and the processes of a zone. */
public final class Main {
    private static final String RUN = "run";
    /** Held, so that their levels stay: what matters of these libraries' warnings is in our own errors. */
    private static final List<Logger> LIBRARIES = List.of(Logger.getLogger("io.fabric8"), Logger.getLogger("io.netty"));

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        // `run IMAGE -- COMMAND` is a command of people, also for an image that is called like a process
        if (arguments.length > 1
                && arguments[0].equals(RUN)
                && Programs.isRole(arguments[1])
                && !List.of(arguments).contains("--")) {
            become(List.of(arguments).subList(1, arguments.length));
            return;
        }
        System.exit(command(arguments));
    }

    private static void become(List<String> role) throws Exception {
        try {
            Programs.run(role);
        } catch (StateMeshException problem) {
            System.err.println(ErrorPage.text(problem, false));
            System.exit(problem.code().kind().exitCode());
        }
    }

    /** Runs one command of people; its exit code. */
    public static int command(String... arguments) {
        try {
            Surroundings surroundings = Surroundings.of(Environment.ofProcess(), List.of(arguments));
            int exitCode = command(surroundings.environment(), arguments);
            surroundings.giveChoices();
            return exitCode;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same in other surroundings than those of this process. */
    public static int command(Environment environment, String... arguments) {
        LIBRARIES.forEach(library -> library.setLevel(Level.SEVERE));
        return Commands.run(
                environment,
                commands(List.of(arguments)),
                text -> Typed.by(environment.variables()).advice(text),
                arguments);
    }

    private static List<CommandEntry> commands(List<String> words) {
        List<CommandEntry> commands = new ArrayList<>(List.of(
                CommandEntry.leaf("up", "Start a zone on this machine, or bring it back to ready.", UpCommand::new),
                CommandEntry.leaf("down", "Stop a zone on this machine; its data stays.", DownCommand::new),
                CommandEntry.leaf(
                        "status", "Show the processes and nodes of a zone on this machine.", StatusCommand::new),
                CommandEntry.leaf(
                        "trust",
                        "Let browsers and programs of this machine trust the zone's addresses.",
                        TrustCommand::new),
                CommandEntry.leaf(
                        "doctor",
                        "Check this machine and the zone on it; say how to repair what is wrong.",
                        DoctorCommand::new),
                CommandEntry.group(
                        "chain",
                        "",
                        CommandEntry.leaf(
                                "rollback",
                                "Take a stopped node of the chain back to the beginning of an epoch.",
                                ChainRollbackCommand::new)),
                CommandEntry.group(
                        "dev",
                        "Try out what the zone does when something fails.",
                        CommandEntry.group(
                                "node",
                                "Take a virtual node's power or link, and give it back.",
                                CommandEntry.leaf("kill", "Take the power of a virtual node.", DevNodeKill::new),
                                CommandEntry.leaf("isolate", "Cut the link of a virtual node.", DevNodeIsolate::new),
                                CommandEntry.leaf(
                                        "stop-tower",
                                        "Stop the Tower Service of a virtual node.",
                                        DevNodeStopTower::new),
                                CommandEntry.leaf("start", "Give power and link back.", DevNodeStart::new))),
                CommandEntry.group(
                        "zone",
                        "A zone on a Kubernetes of yours.",
                        CommandEntry.leaf(
                                "install",
                                "Bring a zone to a Kubernetes, or bring it up to date.",
                                ZoneInstallCommand::new),
                        CommandEntry.leaf(
                                "image", "Pack this StateMesh as the image of a zone's pods.", ZoneImageCommand::new),
                        CommandEntry.leaf("chart", "Write a zone as a Helm chart.", ZoneChartCommand::new),
                        CommandEntry.leaf(
                                "folder",
                                "Write what a master, a router and commands outside the Kubernetes need.",
                                ZoneFolderCommand::new),
                        CommandEntry.leaf(
                                "invite", "Write what a machine needs to join the zone.", ZoneInviteCommand::new),
                        CommandEntry.leaf(
                                "uninstall", "Take a zone away from a Kubernetes again.", ZoneUninstallCommand::new)),
                CommandEntry.group(
                        "node",
                        "",
                        CommandEntry.leaf("join", "Make this machine a node of a zone.", NodeJoinCommand::new),
                        CommandEntry.leaf(
                                "leave", "Drain this machine and take it out of its zone.", NodeLeaveCommand::new),
                        CommandEntry.leaf(
                                "shield",
                                "Filter floods at the outer interface of a machine with a router.",
                                NodeShieldCommand::new),
                        CommandEntry.leaf(
                                "preflight", "Check whether this machine can be a node.", NodePreflightCommand::new))));
        // `logs NAME` belongs to the applications, unless NAME is a process of the zone
        if (!words.contains("logs") || words.stream().anyMatch(Programs::isComponent)) {
            commands.add(CommandEntry.leaf(
                    "logs",
                    "Show the log of a process of the zone: master, ingress, agent-node-1, …",
                    ComponentLogsCommand::new));
        }
        return commands;
    }
}
