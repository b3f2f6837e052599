// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.checks.ClockCheck;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.control.BackupStatus;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.control.ControlPeers;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.SettingChanges;
import net.statemesh.launcher.control.UnpackedBackup;
import net.statemesh.launcher.down.Folders;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.machine.AtomicFile;

/**
 * Recreates the control machine of a backup, with its name and address, as the only control machine of its zone.
 *
 * @param replaces whether the machine's existing etcd data may be moved aside
 */
public record ControlRestore(MachineSetup setup, boolean replaces) {
    public ControlMachine run(ZoneFolder folder, UnpackedBackup backup) throws IOException {
        ControlPlane plane = setup.plane();
        Instant now = plane.clock().instant();
        ClockCheck.requireAfter(now, backup.createdAt(), "the backup was taken");
        ControlRecord stored = backup.source().record().withPhase(ControlRecord.Phase.RESTORING);
        OwnChain chain = new OwnChain(folder);
        ControlMachine planned = new ControlMachine(
                folder,
                stored.withOwnChain(chain.canValidate() || backup.chain().canValidate()));
        check(planned, backup);
        if (LedgerDatabase.onControlMachine(backup.source().folder()).server().isPresent()) {
            Host.requirePackages(
                    List.of(LedgerDatabase.PACKAGE),
                    setup.mayInstall(),
                    line -> plane.progress().doing("packages", line));
            setup.prepareLedgerReplication();
        }
        ControlRecord record = setup.install(planned, Optional.of(backup.versions()));

        // The services are removed, so that not even a reboot starts a controller before the restored objects are
        // prepared.
        ControlMachine machine = planned.save(record);
        plane.removeServices();
        backup.moveInto(machine, _ -> true);
        backup.chain().copyTo(chain);
        restoreEtcd(machine.etcd(), backup, now);
        plane.startApi(machine);
        prepareObjects(machine, now);
        return plane.startZone(machine, settings -> SettingChanges.movingChain(settings, record.self(), record));
    }

    private void check(ControlMachine planned, UnpackedBackup backup) throws IOException {
        List<ControlMember> others = new ArrayList<>(planned.record().peers());
        if (ControlMachine.isIn(planned.folder())) {
            ControlMachine present = ControlMachine.read(planned.folder());
            backup.requireZoneOf(present);
            present.requireUnchanged("the backup's machine", planned.name(), present.name());
            present.requireUnchanged("the backup's address", planned.address(), present.address());
            if (!replaces && present.record().phase() != ControlRecord.Phase.RESTORING) {
                throw new StateMeshException(
                        ZoneBackupErrors.BAD_TARGET,
                        "this machine already has the data of zone "
                                + present.settings().name() + ".",
                        "to go back to the state of the backup, add --replace");
            }
            if (present.record().phase() == ControlRecord.Phase.ESTABLISHED
                    && Listening.at("127.0.0.1:" + ControlMachine.API_PORT)) {
                others.addAll(new ControlPeers(setup.plane(), present).members());
            }
        } else {
            setup.check(planned);
        }
        for (ControlMember other : others) {
            // The other machine may filter its etcd ports.
            if (!other.address().equals(planned.address())
                    && (Listening.at(other.address() + ":" + EtcdServer.PEER_PORT)
                            || Listening.at(other.address() + ":" + ControlMachine.API_PORT))) {
                throw new StateMeshException(
                        ClusterErrors.MEMBERSHIP_REFUSED,
                        "the control plane still runs on " + other.name() + " at " + other.address()
                                + ", so a restore would give the zone two control planes.",
                        "if the zone works, replace this machine with 'statemesh zone join'",
                        "otherwise run 'statemesh host stop' and 'statemesh zone control reset' on all other control machines");
            }
        }
    }

    private void restoreEtcd(EtcdServer etcd, UnpackedBackup backup, Instant now) throws IOException {
        Path draft = etcd.home().resolve("restored");
        Folders.deleteTree(draft);
        etcd.restore(
                backup.snapshot(),
                Duration.between(backup.createdAt(), setup.plane().clock().instant()),
                draft);
        if (Files.exists(etcd.data())) {
            Path previous =
                    Files.move(etcd.data(), etcd.home().resolve(BackupContents.REPLACED + BackupContents.stamp(now)));
            setup.plane().progress().done(EtcdServer.SERVICE, "the previous data is in " + previous);
        }
        Files.move(draft, etcd.data());
        AtomicFile.sync(etcd.home());
    }

    private void prepareObjects(ControlMachine machine, Instant now) throws IOException {
        try (KubernetesClient administrator = machine.administrator()) {
            setup.plane().progress().retry(KubernetesServers.API_SERVER, () -> {
                RestoredObjects.protectVolumes(administrator, now);
                RestoredObjects.expireOperatorSettings(administrator);
                // The snapshot of a scheduled backup shows that backup as running.
                BackupStatus.update(administrator, _ -> true, status -> status.resumed(now));
                for (ControlMember other : machine.record()
                        .withPeers(ControlMembers.read(administrator))
                        .peers()) {
                    new ControlPeers(setup.plane(), machine).remove(other);
                }
            });
        }
    }
}
