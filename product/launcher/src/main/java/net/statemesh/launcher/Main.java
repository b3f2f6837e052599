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
import net.statemesh.launcher.command.AbuseTraceCommand;
import net.statemesh.launcher.command.ChainGenesisCommand;
import net.statemesh.launcher.command.ChainJoinCommand;
import net.statemesh.launcher.command.ChainPublishCommand;
import net.statemesh.launcher.command.ChainRecoverCommand;
import net.statemesh.launcher.command.ChainRollbackCommand;
import net.statemesh.launcher.command.ComponentLogsCommand;
import net.statemesh.launcher.command.DevNodeAdd;
import net.statemesh.launcher.command.DevNodeExec;
import net.statemesh.launcher.command.DevNodeIsolate;
import net.statemesh.launcher.command.DevNodeKill;
import net.statemesh.launcher.command.DevNodeStart;
import net.statemesh.launcher.command.DevNodeStopTower;
import net.statemesh.launcher.command.DoctorCommand;
import net.statemesh.launcher.command.DownCommand;
import net.statemesh.launcher.command.FilesMountCommand;
import net.statemesh.launcher.command.HostCommands;
import net.statemesh.launcher.command.MeshCommands;
import net.statemesh.launcher.command.NodeAlertsCommands;
import net.statemesh.launcher.command.NodeJoinCommand;
import net.statemesh.launcher.command.NodeLeaveCommand;
import net.statemesh.launcher.command.NodeOperatorCommands;
import net.statemesh.launcher.command.NodePreflightCommand;
import net.statemesh.launcher.command.NodeRevokeCommand;
import net.statemesh.launcher.command.NodeShieldCommand;
import net.statemesh.launcher.command.NodeTrustCommand;
import net.statemesh.launcher.command.NodeUpgradeCommand;
import net.statemesh.launcher.command.NodeVouchCommand;
import net.statemesh.launcher.command.StatusCommand;
import net.statemesh.launcher.command.SupportBundleCommand;
import net.statemesh.launcher.command.TrustCommand;
import net.statemesh.launcher.command.UpCommand;
import net.statemesh.launcher.command.ZoneAlertsCommands;
import net.statemesh.launcher.command.ZoneBackupCommand;
import net.statemesh.launcher.command.ZoneChartCommand;
import net.statemesh.launcher.command.ZoneCloseCommand;
import net.statemesh.launcher.command.ZoneControlCommands;
import net.statemesh.launcher.command.ZoneCreateCommand;
import net.statemesh.launcher.command.ZoneEdgeCommands;
import net.statemesh.launcher.command.ZoneEgressCommands;
import net.statemesh.launcher.command.ZoneFolderCommand;
import net.statemesh.launcher.command.ZoneImageCommand;
import net.statemesh.launcher.command.ZoneInstallCommand;
import net.statemesh.launcher.command.ZoneInviteCommand;
import net.statemesh.launcher.command.ZoneJoinCommand;
import net.statemesh.launcher.command.ZoneOpenCommand;
import net.statemesh.launcher.command.ZoneRestoreCommand;
import net.statemesh.launcher.command.ZoneRotateCommands;
import net.statemesh.launcher.command.ZoneUninstallCommand;
import net.statemesh.launcher.command.ZoneUpgradeCommand;
import net.statemesh.launcher.person.Surroundings;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.program.Programs;
import picocli.CommandLine;

/** The entry point of {@code ./statemesh}: runs a CLI command, or becomes one of the processes of a zone. */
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
            System.exit(0); // A component may have left a thread running.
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

    /** The parser for a command line with these words. It runs nothing, so that tools can inspect commands and check examples. */
    public static CommandLine parser(Environment environment, List<String> words) {
        return Commands.parser(environment, commands(words), words);
    }

    private static List<CommandEntry> commands(List<String> words) {
        List<CommandEntry> commands = new ArrayList<>(List.of(
                CommandEntry.leaf("up", "Start a local zone, or repair a running one.", UpCommand::new),
                CommandEntry.leaf("down", "Stop a local zone. Its data is kept.", DownCommand::new),
                CommandEntry.leaf("status", "Check whether the zone or this machine works.", StatusCommand::new),
                CommandEntry.leaf("support-bundle", "Archive logs and state for support.", SupportBundleCommand::new),
                CommandEntry.leaf("trust", "Add the zone's CA to the trust stores of this machine.", TrustCommand::new),
                CommandEntry.leaf(
                        "doctor", "Check this machine and its zone, and suggest repairs.", DoctorCommand::new),
                CommandEntry.group(
                        "chain",
                        "",
                        CommandEntry.leaf(
                                "genesis", "Create or check the file of a new network.", ChainGenesisCommand::new),
                        CommandEntry.leaf(
                                "join",
                                "Make this machine a validator or full node of a network.",
                                ChainJoinCommand::new),
                        CommandEntry.leaf(
                                "publish", "Add peers and billing terms to a network file.", ChainPublishCommand::new),
                        CommandEntry.leaf(
                                "recover", "Continue a chain that has lost its quorum.", ChainRecoverCommand::new),
                        CommandEntry.leaf(
                                "rollback",
                                "Roll a stopped chain node back to the start of an epoch.",
                                ChainRollbackCommand::new)),
                CommandEntry.group(
                        "dev",
                        "Inject faults into a local zone.",
                        CommandEntry.group(
                                "node",
                                "Power off, disconnect and restore virtual nodes.",
                                CommandEntry.leaf("kill", "Power off a virtual node.", DevNodeKill::new),
                                CommandEntry.leaf(
                                        "exec", "Run a command in a virtual machine of the zone.", DevNodeExec::new),
                                CommandEntry.leaf(
                                        "isolate", "Disconnect a virtual node from the network.", DevNodeIsolate::new),
                                CommandEntry.leaf(
                                        "stop-tower",
                                        "Stop the Tower Service of a virtual node.",
                                        DevNodeStopTower::new),
                                CommandEntry.leaf(
                                        "add",
                                        "Add an empty machine to a zone of --engine kubernetes.",
                                        DevNodeAdd::new),
                                CommandEntry.leaf(
                                        "start", "Power on and reconnect a virtual node.", DevNodeStart::new))),
                CommandEntry.group(
                        "files",
                        "",
                        CommandEntry.leaf("mount", "Mount a file system on this machine.", FilesMountCommand::new)),
                CommandEntry.group(
                        "abuse",
                        "Handle complaints about traffic from the zone.",
                        CommandEntry.leaf(
                                "trace", "Find the project that opened a connection.", AbuseTraceCommand::new)),
                HostCommands.entry(),
                MeshCommands.entry(),
                CommandEntry.group(
                        "zone",
                        "Install and administer a zone.",
                        CommandEntry.leaf(
                                "create",
                                "Create a zone with this machine as its first control machine.",
                                ZoneCreateCommand::new),
                        CommandEntry.leaf(
                                "join", "Add this machine to the control machines of a zone.", ZoneJoinCommand::new),
                        CommandEntry.leaf(
                                "upgrade", "Upgrade the control machines, one at a time.", ZoneUpgradeCommand::new),
                        ZoneControlCommands.entry(),
                        ZoneRotateCommands.entry(),
                        ZoneEdgeCommands.entry(),
                        ZoneEgressCommands.entry(),
                        ZoneAlertsCommands.entry(),
                        CommandEntry.leaf(
                                "backup",
                                "Write the state of a zone on this machine to an encrypted file.",
                                ZoneBackupCommand::new),
                        CommandEntry.leaf(
                                "restore", "Restore a zone on this machine from a backup.", ZoneRestoreCommand::new),
                        CommandEntry.leaf(
                                "install",
                                "Install or upgrade a zone on an existing Kubernetes cluster.",
                                ZoneInstallCommand::new),
                        CommandEntry.leaf(
                                "image",
                                "Package this version as the container image for a zone's pods.",
                                ZoneImageCommand::new),
                        CommandEntry.leaf("chart", "Write a Helm chart that installs a zone.", ZoneChartCommand::new),
                        CommandEntry.leaf(
                                "folder",
                                "Write a zone folder with credentials for use outside the cluster.",
                                ZoneFolderCommand::new),
                        CommandEntry.leaf(
                                "invite",
                                "Create an invitation with which a machine joins the zone.",
                                ZoneInviteCommand::new),
                        CommandEntry.leaf("open", "Let machines join without an invitation.", ZoneOpenCommand::new),
                        CommandEntry.leaf(
                                "close", "Stop accepting machines without an invitation.", ZoneCloseCommand::new),
                        CommandEntry.leaf(
                                "uninstall", "Remove a zone from a Kubernetes cluster.", ZoneUninstallCommand::new)),
                CommandEntry.group(
                        "node",
                        "",
                        CommandEntry.leaf("join", "Join this machine to a zone.", NodeJoinCommand::new),
                        CommandEntry.leaf(
                                "upgrade",
                                "Upgrade this node or edge machine to the zone's versions.",
                                NodeUpgradeCommand::new),
                        NodeOperatorCommands.set(),
                        NodeOperatorCommands.workloads(),
                        NodeOperatorCommands.pause(),
                        NodeOperatorCommands.resume(),
                        NodeAlertsCommands.entry(),
                        CommandEntry.leaf(
                                "leave", "Drain this machine and remove it from its zone.", NodeLeaveCommand::new),
                        CommandEntry.leaf(
                                "revoke",
                                "Remove a node from the zone, or withdraw its invitation.",
                                NodeRevokeCommand::new),
                        CommandEntry.leaf("vouch", "Move a node to the highest trust tier.", NodeVouchCommand::new),
                        CommandEntry.leaf("trust", "Trust the new CA of this machine's zone.", NodeTrustCommand::new),
                        CommandEntry.leaf(
                                "shield",
                                "Filter packet floods on the external interface of a router's machine.",
                                NodeShieldCommand::new),
                        CommandEntry.leaf(
                                "preflight", "Check whether this machine can be a node.", NodePreflightCommand::new))));
        // `logs NAME` belongs to the applications, unless NAME is a process of the zone
        if (!words.contains("logs") || words.stream().anyMatch(Programs::isComponent)) {
            commands.add(CommandEntry.leaf(
                    "logs",
                    "Print the log of an application or of a component such as master or ingress.",
                    ComponentLogsCommand::new));
        }
        return commands;
    }
}
