// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.backup.ControlBackup;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPeers;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.person.Typed;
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
            "Upgrade one control machine at a time, and all of them before the nodes."
        },
        footer = {"", "Example:", "  sudo statemesh zone upgrade --backup /srv/backups/before-upgrade.age"},
        mixinStandardHelpOptions = true)
public final class ZoneUpgradeCommand implements Callable<Integer> {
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
    public Integer call() throws IOException {
        if (withoutBackup == (backup != null)) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION,
                    "zone upgrade needs either --backup FILE or --no-backup.",
                    List.of("Kubernetes cannot be downgraded, so a backup is the only way back"),
                    List.of("statemesh zone upgrade --backup FILE"));
        }
        ZoneFolder folder = ControlOptions.folder(session, command);
        MachineSetup setup = control.setup(session);
        ControlPlane plane = setup.plane();
        try (Closeable _ = ControlLock.take(folder)) {
            ControlMachine before = ControlMachine.read(folder);
            before.requireFinishedOr(ControlRecord.Phase.ESTABLISHED);
            ControlRecord next = setup.install(before, Optional.of(before.versions()));
            new ControlPeers(plane, before).requireSafeRestart();
            if (backup != null) {
                new ControlBackup(passphrase.chosen(session.environment()), plane).write(before, backup, false);
                plane.progress()
                        .done(
                                "backup",
                                "to go back: statemesh zone restore " + Typed.quoted(backup.toString())
                                        + " --replace --binaries "
                                        + before.record().binaries());
            }
            ControlMachine machine = before.save(next);
            plane.startApi(machine);
            ControlOptions.conclude(session, output, plane.startZone(machine, UnaryOperator.identity()), List.of());
        }
        return 0;
    }
}
