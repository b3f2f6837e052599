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
import net.statemesh.join.grant.RestoredMachines;
import net.statemesh.join.grant.RestoredMachines.Witness;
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
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.machine.AtomicFile;

/**
 * Recreates the control machine of a backup, with its name and address, as the only control machine of its zone.
 *
 * @param replaces whether the machine's existing etcd data may be moved aside
 * @param witness says which nodes still belong to the zone; empty to use what has survived on this machine
 */
public record ControlRestore(MachineSetup setup, boolean replaces, Optional<Witness> witness) {
    /** Holds the replaced data until the restore is complete, so that a repeated one also finds it. */
    private static final String PREVIOUS = "previous";

    /** The running machine, and the access that the restore has ended. */
    public record Restored(ControlMachine machine, EndedAccess endedAccess, List<String> revokedMachines) {}

    private record Survivor(AccessObjects access, Witness machines) {}

    public Restored run(ZoneFolder folder, UnpackedBackup backup) throws IOException {
        ControlPlane plane = setup.plane();
        Instant now = plane.clock().instant();
        ClockCheck.requireAfter(now, backup.createdAt(), "the backup was taken");
        ControlRecord stored = backup.source().record().withPhase(ControlRecord.Phase.RESTORING);
        OwnChain chain = new OwnChain(folder);
        ControlMachine planned = new ControlMachine(
                folder,
                stored.withOwnChain(chain.canValidate() || backup.chain().canValidate()));
        check(planned, backup);
        boolean resumes = ControlMachine.isIn(folder)
                && ControlMachine.read(folder).record().phase() == ControlRecord.Phase.RESTORING;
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
        EtcdServer etcd = machine.etcd();
        Path previous = etcd.home().resolve(PREVIOUS);
        if (!resumes && Files.exists(etcd.data())) {
            moveAside(previous);
            Files.move(etcd.data(), previous);
        }
        moveAside(etcd.data());
        Optional<Survivor> survivor = Files.exists(previous) ? survivorIn(previous, machine) : Optional.empty();
        replaceData(
                etcd,
                draft -> etcd.restore(
                        backup.snapshot(),
                        Duration.between(backup.createdAt(), plane.clock().instant()),
                        draft));
        plane.startApi(machine);
        List<String> revoked = revokeMachines(machine, survivor);
        EndedAccess ended = endAccess(machine, survivor);
        prepareObjects(machine, now);
        ControlMachine started =
                plane.startZone(machine, settings -> SettingChanges.movingChain(settings, record.self(), record));
        moveAside(previous);
        return new Restored(started, ended, revoked);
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

    /** Runs the API server on a copy of the replaced data. Returns empty if that is damaged. */
    private Optional<Survivor> survivorIn(Path previous, ControlMachine machine) throws IOException {
        ControlPlane plane = setup.plane();
        plane.progress().doing(EtcdServer.SERVICE, "reading the revocations in the previous data");
        try {
            replaceData(machine.etcd(), draft -> machine.etcd().copyAlone(previous, draft));
            plane.startApi(machine);
            return Optional.of(ask(
                    machine,
                    administrator -> new Survivor(
                            AccessObjects.in(new ApiAccessStore(administrator)), Witness.inApi(administrator))));
        } catch (StateMeshException e) {
            plane.progress().done(EtcdServer.SERVICE, "the previous data is unreadable: " + e.sentence());
            return Optional.empty();
        } finally {
            plane.removeServices();
        }
    }

    private List<String> revokeMachines(ControlMachine machine, Optional<Survivor> survivor) throws IOException {
        Witness chosen = witness.or(() -> survivor.map(Survivor::machines))
                .orElseGet(() -> Witness.inMesh(machine.home(MeshService.NAME)));
        return ask(
                machine,
                administrator -> chosen.applyTo(
                        new RestoredMachines(administrator, setup.plane().clock())));
    }

    private EndedAccess endAccess(ControlMachine machine, Optional<Survivor> survivor) throws IOException {
        AccessReview review = new AccessReview(
                ask(machine, administrator -> AccessObjects.in(new ApiAccessStore(administrator))),
                survivor.map(Survivor::access));
        return ask(machine, administrator -> {
            review.applyTo(new ApiAccessStore(administrator));
            return review.result();
        });
    }

    @FunctionalInterface
    private interface Request<T> {
        T send(KubernetesClient administrator) throws IOException;
    }

    private <T> T ask(ControlMachine machine, Request<T> request) throws IOException {
        List<T> result = new ArrayList<>();
        try (KubernetesClient administrator = machine.administrator()) {
            setup.plane().progress().retry(KubernetesServers.API_SERVER, () -> result.add(request.send(administrator)));
        }
        return result.getLast();
    }

    @FunctionalInterface
    private interface DataWriter {
        void writeTo(Path folder) throws IOException;
    }

    private static void replaceData(EtcdServer etcd, DataWriter writer) throws IOException {
        Path draft = etcd.home().resolve("restored");
        Folders.deleteTree(draft);
        writer.writeTo(draft);
        Folders.deleteTree(etcd.data());
        Files.move(draft, etcd.data());
        AtomicFile.sync(etcd.home());
    }

    private void moveAside(Path data) throws IOException {
        if (Files.exists(data)) {
            Path aside = Files.move(
                    data,
                    data.resolveSibling(BackupContents.REPLACED
                            + BackupContents.stamp(setup.plane().clock().instant())));
            setup.plane().progress().done(EtcdServer.SERVICE, "the previous data is in " + aside);
        }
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
