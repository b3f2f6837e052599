// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Session;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.upstream.PinnedReleases;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.shared.SharedProcess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh host}: the services of a control machine or a node, with or without systemd. */
public final class HostCommands {
    private HostCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "host",
                "Manage the services of a control machine or a node.",
                CommandEntry.leaf("status", "Show the state of this machine's services.", HostStatusCommand::new),
                CommandEntry.leaf("logs", "Print the last lines of a service's log.", Logs::new),
                CommandEntry.leaf("start", "Start installed services.", Start::new),
                CommandEntry.leaf("stop", "Stop installed services.", Stop::new),
                HostUpgradesCommands.entry(),
                CommandEntry.leaf(
                        "download",
                        "Download the pinned etcd and Kubernetes executables into a folder.",
                        Download::new));
    }

    /** Returns the installed services with these names, or all of them for an empty list. */
    static List<Service> select(Session session, CommandSpec command, List<String> names) throws IOException {
        RootOnly.require(session, command, "only root can manage the services of a machine.");
        List<Service> installed = Host.services().installed();
        List<String> known = installed.stream().map(Service::name).toList();
        if (known.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.NO_COMPONENT,
                    "this machine has no StateMesh services.",
                    List.of("'zone create', 'zone join' and 'node join' install them"),
                    List.of("for a local zone: statemesh status"));
        }
        for (String name : names) {
            if (!known.contains(name)) {
                throw new StateMeshException(
                        LauncherErrors.NO_COMPONENT,
                        "this machine has no service '" + name + "'.",
                        List.of("accepted: " + String.join(", ", known)),
                        List.of("statemesh host status"));
            }
        }
        return installed.stream()
                .filter(service -> names.isEmpty() || names.contains(service.name()))
                .toList();
    }

    @Command(
            description = "On a machine without systemd, run this command after each boot.",
            mixinStandardHelpOptions = true)
    static final class Start implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Parameters(paramLabel = "SERVICE", description = "The services to start (default: all).")
        private List<String> names = new ArrayList<>();

        Start(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            List<Service> services = select(session, command, names);
            Host.services().start(services.stream().map(Programs::upgraded).toList());
            services.forEach(service -> session.console().done("started " + service.name()));
            return 0;
        }
    }

    @Command(
            description = "The services stay installed, and systemd starts them again at the next boot.",
            mixinStandardHelpOptions = true)
    static final class Stop implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Parameters(paramLabel = "SERVICE", description = "The services to stop (default: all).")
        private List<String> names = new ArrayList<>();

        Stop(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            for (Service service : select(session, command, names).reversed()) {
                Host.services().stop(service.name());
                session.console().done("stopped " + service.name());
            }
            return 0;
        }
    }

    @Command(mixinStandardHelpOptions = true)
    static final class Logs implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Parameters(paramLabel = "SERVICE", description = "A service that 'statemesh host status' lists.")
        private String name = "";

        @Option(
                names = "--tail",
                paramLabel = "LINES",
                defaultValue = "100",
                description = "Number of lines (default: ${DEFAULT-VALUE}).")
        private int lines;

        Logs(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            if (lines < 1) {
                throw new StateMeshException(LauncherErrors.BAD_OPTION, "--tail is " + lines + ".", "use 1 or more");
            }

            select(session, command, SharedProcess.named(name).isPresent() ? List.of() : List.of(name));
            Host.services().log(name, lines).forEach(session.console()::result);
            return 0;
        }
    }

    @Command(
            description = "Copy the folder to machines without Internet access, and pass it there with --binaries.",
            mixinStandardHelpOptions = true)
    static final class Download implements Callable<Integer> {
        private final Session session;

        @Parameters(paramLabel = "DIR", description = "The folder for the executables and their checksums.")
        private Path folder = Path.of("");

        Download(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            new UpstreamInstaller(folder, line -> session.console().progress("  … " + line)).downloadAll();
            session.console().done("verified " + String.join(", ", PinnedReleases.programs()) + " in " + folder);
            return 0;
        }
    }
}
