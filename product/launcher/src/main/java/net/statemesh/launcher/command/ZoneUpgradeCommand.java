// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.launcher.backup.ControlBackup;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.ControlRollout;
import net.statemesh.launcher.control.ControlUpgrade;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.control.UpgradePlan;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.program.MachineObserver;
import net.statemesh.launcher.upgrade.PackageSource;
import net.statemesh.launcher.upgrade.UpgradeProcess;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh zone upgrade}. */
@Command(
        description = {
            "Bring this control machine to the installed version of StateMesh and its versions of etcd and Kubernetes. Only changed services restart.",
            "The other control machines follow one at a time, and then the nodes and edge machines that have a package source."
        },
        footer = {"", "Example:", "  sudo statemesh zone upgrade --backup /srv/backups/before-upgrade.age"},
        mixinStandardHelpOptions = true)
public final class ZoneUpgradeCommand implements Callable<Integer> {
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(10);

    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--backup",
            paramLabel = "FILE",
            description = "First write a backup without images to this new file. Restoring it is the only way back.")
    private @Nullable Path backup;

    @Option(names = "--no-backup", description = "Skip the backup, for example to resume an interrupted upgrade.")
    private boolean withoutBackup;

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "First install this version from the machine's package source.")
    private String release = "";

    @Option(names = "--this-machine", description = "Do not ask the other control machines to follow.")
    private boolean isAlone;

    @Option(
            names = "--force",
            description =
                    "Restart this machine without its turn, even if another one is unhealthy or has failed to upgrade.")
    private boolean force;

    @Option(names = "--status", description = "List the versions of all machines, and change nothing.")
    private boolean showsStatus;

    @Option(names = "--follow", hidden = true, description = "Marks an upgrade that a service has started.")
    private boolean follows;

    @Option(
            names = UpgradeProcess.CONTINUE,
            hidden = true,
            description = "Continues the upgrade that has installed this release.")
    private boolean isContinued;

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Mixin
    private final ControlOptions control = new ControlOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ZoneUpgradeCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (showsStatus) {
            InapplicableOptions.reject(command, "--status", "--to", "--backup", "--binaries", "--force");
            UpgradePage.print(session, output, ControlMachine.read(ControlOptions.folder(session, command)));
            return 0;
        }
        if (withoutBackup == (backup != null)) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION,
                    "zone upgrade needs either --backup FILE or --no-backup.",
                    List.of("Kubernetes cannot be downgraded, so a backup is the only way back"),
                    List.of("statemesh zone upgrade --backup FILE"));
        }
        UpgradeReport.requireVersion("--to", release);
        ControlMachine before = ControlMachine.read(ControlOptions.folder(session, command));
        before.requireFinishedOr(ControlRecord.Phase.ESTABLISHED);
        try (Closeable _ = isContinued ? null : UpgradeProcess.lock();
                KubernetesClient administrator = before.administrator();
                MachineObserver observer = new MachineObserver(HEALTH_TIMEOUT)) {
            Optional<UpgradePlan> plan = follows
                    ? UpgradePlan.in(administrator)
                            .read()
                            .filter(found -> found.pending().contains(before.name()))
                    : Optional.empty();
            if (follows && plan.isEmpty() && !isContinued) {
                return 0;
            }
            MachineSetup setup =
                    plan.map(found -> ControlOptions.setup(session, found)).orElseGet(() -> control.setup(session));
            ControlUpgrade upgrade = new ControlUpgrade(
                    setup,
                    before,
                    administrator,
                    new ControlUpgrade.Options(
                            plan.map(UpgradePlan::target),
                            force,
                            backup(setup.plane(), before),
                            () -> peerProblem(observer, before)));
            String wanted = plan.map(found -> found.target().release()).orElse(release);
            return upgrade.recordingFailure(isContinued, () -> {
                Optional<Path> file = wanted.isEmpty() || isContinued ? Optional.empty() : PackageSource.fetch(wanted);
                if (file.isPresent()) {
                    return upgrade.installPackage(file.get(), continuation(setup));
                }
                ControlMachine machine = upgrade.apply();
                if (!follows) {
                    ControlOptions.conclude(
                            session,
                            output,
                            machine,
                            isAlone ? List.of() : new ControlRollout(setup, machine, administrator).run());
                }
                return 0;
            });
        }
    }

    /** Asks for the passphrase now, so that no prompt holds the turn. */
    private ControlProgress.Attempt backup(ControlPlane plane, ControlMachine before) throws IOException {
        Path file = backup;
        if (file == null) {
            return () -> {};
        }
        ControlBackup writer = new ControlBackup(passphrase.chosen(session.environment()), plane);
        return () -> {
            writer.write(ControlMachine.read(before.folder()), file, false);
            plane.progress()
                    .done(
                            "backup",
                            "to go back: statemesh zone restore " + Typed.quoted(file.toString())
                                    + " --replace --binaries " + before.record().binaries());
        };
    }

    private static Optional<String> peerProblem(MachineObserver observer, ControlMachine machine) throws IOException {
        return observer.controlMachine(machine).checks().stream()
                .filter(check -> check.name().equals("component")
                        && !check.passes()
                        && !isLaggingChainNode(check)
                        && !check.machine().equals(machine.name()))
                .map(check -> check.title() + ": " + check.cause())
                .findFirst();
    }

    /** Chain nodes of an older release stop when a protocol version activates. Two such machines must not wait for each other. */
    private static boolean isLaggingChainNode(Check check) {
        return check.subject().equals("chain") && check.cause().contains("/readyz responds with status");
    }

    private List<String> continuation(MachineSetup setup) {
        List<String> arguments = new ArrayList<>(List.of(
                "zone",
                "upgrade",
                "--no-backup",
                "--timeout=" + setup.plane().progress().timeout().toSeconds() + "s"));
        setup.source().ifPresent(folder -> arguments.add("--binaries=" + folder));
        if (!setup.mayInstall()) {
            arguments.add("--no-install");
        }
        arguments.addAll(GivenOptions.among(command, "--this-machine", "--force", "--follow", "--output"));
        return arguments;
    }
}
