// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.billing.BillingConfig;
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
import net.statemesh.s3.S3Failure;

/** Writes and unpacks the backup of a control machine. The caller holds the machine's lock. */
public final class ControlBackup {
    private final Archive archive;
    private final ControlPlane plane;

    /** Uses a backup while it is unpacked. */
    @FunctionalInterface
    public interface Use<T> {
        T of(UnpackedBackup backup) throws IOException;
    }

    /** A verified backup in a bucket. */
    public record Uploaded(String folder, String name, BackupManifest manifest) {
        public String url() {
            return folder + "/" + name;
        }
    }

    @FunctionalInterface
    private interface Packer<T> {
        T pack(BackupManifest manifest, Path work) throws IOException;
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
        ZoneBackup.checkDestination(machine.folder(), file);
        return take(
                machine, file.toString(), withImages, false, (manifest, work) -> pack(machine, manifest, work, file));
    }

    /**
     * Streams a backup to a bucket, and reads it back from there.
     *
     * @param needsLedger whether a missing or outdated ledger of a billed zone is an error instead of a warning
     */
    public Uploaded upload(ControlMachine machine, BackupBucket bucket, boolean withImages, boolean needsLedger)
            throws IOException {
        return take(machine, bucket.url(), withImages, needsLedger, (manifest, work) -> {
            String name = StoredBackup.nameOf(manifest, machine.address());
            report("uploading " + name);
            return new Uploaded(
                    bucket.url(),
                    name,
                    bucket.publish(
                            name,
                            out -> archive.write(out, manifest, content(machine, manifest, work)),
                            new ZoneRestore(archive, plane.clock(), this::report)::verify));
        });
    }

    private <T> T take(
            ControlMachine machine, String destination, boolean withImages, boolean needsLedger, Packer<T> packer)
            throws IOException {
        machine.requireFinishedOr(ControlRecord.Phase.ESTABLISHED);
        Consumer<String> ledgerProblem = problem -> {
            if (needsLedger) {
                throw new StateMeshException(
                        ZoneBackupErrors.NOT_WRITTEN, problem + ".", "statemesh host logs postgres");
            }
            report("warning: " + problem);
        };
        Path work = emptyWorkFolder(machine.folder());
        try {
            new BackupSpace(machine).requireForCopies();
            // The ledger comes first, because it can catch up with a newer chain but not with an older one.
            LedgerDatabase.onControlMachine(machine.folder()).dump(this::report, ledgerProblem);
            report("taking a snapshot of etcd");
            EtcdClient etcd = machine.etcd().localClient();
            if (lacksLedger(machine, etcd)) {
                ledgerProblem.accept("the zone is billed, but this machine has no copy of the ledger");
            }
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
            return packer.pack(manifest, work);
        } catch (S3Failure e) {
            throw BackupBucket.failure(e);
        } catch (IOException e) {
            throw new StateMeshException(
                    ZoneBackupErrors.NOT_WRITTEN,
                    "no backup was written to " + destination + ".",
                    List.of(e.toString()),
                    List.of("check the free space there and in "
                            + machine.folder().root()),
                    e);
        } finally {
            Folders.deleteTree(work);
        }
    }

    private static boolean lacksLedger(ControlMachine machine, EtcdClient etcd) throws IOException {
        return Files.notExists(BillingRecord.home(machine.folder()).resolve(BillingConfig.DUMP))
                && etcd.keysBelow("/registry/configmaps/" + PriceList.NAMESPACE + "/")
                        .contains(BillingNames.CONFIG_MAP);
    }

    BackupManifest pack(ControlMachine machine, BackupManifest manifest, Path work, Path file) throws IOException {
        return new ZoneBackup(archive, plane.clock(), this::report)
                .publish(file, manifest, new BackupSpace(machine).guarding(file, content(machine, manifest, work)));
    }

    private Archive.Content content(ControlMachine machine, BackupManifest manifest, Path work) {
        return entries -> {
            new BackupContents(new ZoneFolder(work), entries, ControlContents::isAllowed).addTree(work);
            ControlContents.add(machine, plane.components(machine), manifest, entries);
        };
    }

    /** Unpacks and verifies a backup inside the zone folder, uses it, and deletes what is left of it. */
    public <T> T unpack(Path file, ZoneFolder folder, Use<T> use) throws IOException {
        return unpack(BackupSource.of(file), folder, use);
    }

    public <T> T unpack(BackupSource source, ZoneFolder folder, Use<T> use) throws IOException {
        String file = source.location();
        Path work = emptyWorkFolder(folder);
        try {
            report("unpacking " + file);
            ByteProgress unpacked = new ByteProgress("unpacked", this::report);
            BackupManifest manifest = archive.read(source, (name, content) -> {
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
