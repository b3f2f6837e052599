// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.control.UpgradePlan;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.person.CurrentZone;
import net.statemesh.launcher.program.Programs;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options and the common steps of the commands that set up a control machine. */
final class ControlOptions {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    @Option(
            names = "--binaries",
            paramLabel = "DIR",
            description =
                    "Folder with the executables of etcd and Kubernetes and a file SHA256SUMS (default: the package statemesh-upstream, or the pinned downloads).")
    private @Nullable Path binaries;

    @Option(names = "--no-install", description = "Fail instead of installing missing packages with apt.")
    private boolean withoutInstalling;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "How long to wait for each service, such as 30s or 10m (default: 5m).")
    private Duration timeout = DEFAULT_TIMEOUT;

    /** The result for {@code -o json}. */
    record Summary(
            String zone,
            String machine,
            String api,
            String registry,
            String chain,
            String range,
            String kubeconfig,
            String ca) {}

    /** Returns the folder of a control machine, which only root can use. */
    static ZoneFolder folder(Session session, CommandSpec command) {
        ZoneFolder folder = new ZoneFolder(ControlMachine.FOLDER);
        Path given = session.options().data();
        if (given != null && !new ZoneFolder(given).equals(folder)) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION,
                    "--data '" + given + "' is not accepted: a control machine keeps its zone in "
                            + ControlMachine.FOLDER + ".",
                    "leave out --data; to use another disk, mount it at /var/lib/statemesh");
        }
        RootOnly.require(session, command, "only root can manage the services and keys of a machine.");
        return folder;
    }

    static ControlPlane plane(Session session) {
        return plane(session.console(), DEFAULT_TIMEOUT);
    }

    private static ControlPlane plane(Console console, Duration timeout) {
        return Programs.controlPlane(
                new ControlProgress(line -> console.progress("  … " + line), console::done, timeout));
    }

    MachineSetup setup(Session session) {
        return new MachineSetup(plane(session.console(), timeout), Optional.ofNullable(binaries), !withoutInstalling);
    }

    static MachineSetup setup(Session session, UpgradePlan plan) {
        return new MachineSetup(
                plane(session.console(), Duration.ofSeconds(plan.timeoutSeconds())), plan.source(), plan.mayInstall());
    }

    /** Makes the zone the current one, and prints the result. */
    static void conclude(Session session, OutputOption output, ControlMachine machine, List<String> notes)
            throws IOException {
        ZoneFolder folder = machine.folder();
        Path home = session.environment().home();
        if (!CurrentZone.in(home).equals(Optional.of(folder.root()))) {
            ZoneContext.useZone(home, folder.root());
        }
        ZoneSettings zone = machine.settings();
        Summary summary = new Summary(
                zone.name(),
                machine.name(),
                machine.record().self().apiUrl(),
                zone.registry(),
                zone.chain(),
                machine.record().range(),
                folder.kubeconfig().toString(),
                folder.caCertificate().toString());
        session.console()
                .result(
                        output.format().isDocument()
                                ? Documents.render(output.format(), summary)
                                : "Zone %s is ready on control machine %s.\n  API:         %s\n  Kubeconfig:  %s"
                                        .formatted(
                                                summary.zone(),
                                                summary.machine(),
                                                summary.api(),
                                                summary.kubeconfig()));
        notes.forEach(session.console()::progress);
    }
}
