// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cluster.etcd.EtcdClient;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPeers;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.UnpackedBackup;
import net.statemesh.launcher.down.Folders;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.AtomicFile;

/** Writes and unpacks the backup of a control machine. The caller holds the machine's lock. */
public final class ControlBackup {
    private final Archive archive;
    private final ControlPlane plane;

    /** Uses a backup while it is unpacked. */
    @FunctionalInterface
    public interface Use {
        ControlMachine of(UnpackedBackup backup) throws IOException;
    }

    public ControlBackup(String passphrase, ControlPlane plane) {
        this(new Archive(passphrase, PassphraseRecipient.MAX_WORK_FACTOR), plane);
    }

    ControlBackup(Archive archive, ControlPlane plane) {
        this.archive = archive;
        this.plane = plane;
    }

    /** Needs the local etcd member, but no quorum. The file appears only when it is complete, and is read back before this returns. */
    public BackupManifest write(ControlMachine machine, Path file, boolean withImages) throws IOException {
        machine.requireFinishedOr(ControlRecord.Phase.ESTABLISHED);
        ZoneBackup.checkDestination(machine.folder(), file);
        Path work = emptyWorkFolder(machine.folder());
        try {
            // The ledger comes first, because it can catch up with a newer chain but not with an older one.
            LedgerDatabase.onControlMachine(machine.folder()).dump(this::report);
            report("taking a snapshot of etcd");
            EtcdClient etcd = machine.etcd().localClient();
            warnOfMissingLedger(machine, etcd);
            BackupManifest manifest = new BackupManifest(
                    BackupManifest.CONTROL_FORMAT,
                    machine.settings().name(),
                    plane.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString(),
                    Files.readString(machine.folder().certificate(ZonePki.ZONE_CA)),
                    etcd.keysBelow("/registry/secrets/" + VolumeNames.KEY_NAMESPACE + "/").stream()
                            .filter(RestoredObjects::isVolumeId)
                            .toList(),
                    withImages,
                    new OwnChain(machine.folder()).exists());
            etcd.snapshot(work.resolve(UnpackedBackup.SNAPSHOT));
            // The chain is copied second, so that no restored object refers to a block that it lacks.
            new OwnChain(machine.folder()).copyTo(OwnChain.inBackup(work));
            JsonFile.write(work.resolve(UnpackedBackup.VERSIONS), machine.versions());
            JsonFile.write(
                    work.resolve(ControlRecord.FILE),
                    machine.record().withPeers(new ControlPeers(plane, machine).members()));
            return pack(machine, manifest, work, file);
        } catch (IOException e) {
            throw new StateMeshException(
                    ZoneBackupErrors.NOT_WRITTEN,
                    "no backup was written to " + file + ".",
                    List.of(e.toString()),
                    List.of("check the free space there and in "
                            + machine.folder().root()),
                    e);
        } finally {
            Folders.deleteTree(work);
        }
    }

    private void warnOfMissingLedger(ControlMachine machine, EtcdClient etcd) throws IOException {
        if (!BillingRecord.isIn(machine.folder())
                && etcd.keysBelow("/registry/configmaps/" + PriceList.NAMESPACE + "/")
                        .contains(BillingNames.CONFIG_MAP)) {
            report("warning: it will not contain the ledger; take backups on the control machine that runs billing");
        }
    }

    BackupManifest pack(ControlMachine machine, BackupManifest manifest, Path work, Path file) throws IOException {
        return new ZoneBackup(archive, plane.clock(), this::report).publish(file, manifest, entries -> {
            new BackupContents(new ZoneFolder(work), entries, ControlContents::isAllowed).addTree(work);
            ControlContents.add(machine, plane.components(machine), manifest, entries);
        });
    }

    /** Unpacks and verifies a backup inside the zone folder, uses it, and deletes what is left of it. */
    public ControlMachine unpack(Path file, ZoneFolder folder, Use use) throws IOException {
        Path work = emptyWorkFolder(folder);
        try {
            report("unpacking " + file);
            ByteProgress unpacked = new ByteProgress("unpacked", this::report);
            BackupManifest manifest = archive.read(file, (name, content) -> {
                Path target = work.resolve(name);
                Files.createDirectories(
                        target.resolveSibling(""), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
                unpacked.add(Files.copy(content, target));
                Files.setPosixFilePermissions(target, AtomicFile.OWNER_ONLY);
            });
            if (!manifest.ofControlMachine()) {
                throw new StateMeshException(
                        ZoneBackupErrors.BAD_TARGET,
                        file + " is the backup of a local zone, which cannot have control machines.",
                        "run this on a control machine: statemesh zone backup FILE");
            }
            Command.run(List.of("sync", "--file-system", work.toString()));
            return use.of(
                    new UnpackedBackup(ControlMachine.read(new ZoneFolder(work)), Instant.parse(manifest.createdAt())));
        } finally {
            Folders.deleteTree(work);
        }
    }

    private static Path emptyWorkFolder(ZoneFolder folder) throws IOException {
        Path work = Files.createDirectories(folder.root()).resolve(BackupContents.WORK);
        Folders.deleteTree(work);
        return Files.createDirectory(work, PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
    }

    private void report(String line) {
        plane.progress().doing("backup", line);
    }
}
