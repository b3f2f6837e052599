// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPki;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.TestMachines;
import net.statemesh.launcher.control.UnpackedBackup;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.AtomicFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlBackupTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @TempDir
    Path root;

    private ControlMachine source;
    private ControlBackup backups;
    private Path file;

    @BeforeEach
    void backUp() throws IOException {
        source = TestMachines.established(root.resolve("source"), NOW);
        PrivateFile.write(source.sharedSecrets().resolve("mesh.key"), "mesh");
        OwnChain chain = new OwnChain(source.folder());
        for (Path each : List.of(
                chain.validatorKey(),
                source.folder().accountKey(),
                source.folder().network(),
                chain.home().resolve("store/MANIFEST-1"))) {
            PrivateFile.write(each, "earlier");
        }
        PrivateFile.write(chain.home().resolve("store/CURRENT"), "MANIFEST-1");
        Path work = root.resolve("work");
        chain.copyTo(OwnChain.inBackup(work));
        JsonFile.write(work.resolve(ControlRecord.FILE), source.record());
        PrivateFile.write(work.resolve(UnpackedBackup.SNAPSHOT), "snapshot");
        PrivateFile.write(work.resolve(UnpackedBackup.VERSIONS), "{}");
        backups = new ControlBackup(new Archive("twelve-characters", 2), TestMachines.plane(root, NOW));
        file = root.resolve("zone.age");
        backups.pack(source, new BackupManifest(2, "z", NOW.toString(), "", List.of(), true), work, file);
    }

    @Test
    void sharedKeysAndTheChainReturn() throws IOException {
        ControlMachine target = new ControlMachine(new ZoneFolder(root.resolve("target")), source.record());
        backups.unpack(file, target.folder(), backup -> {
            assertThat(backup.snapshot()).hasContent("snapshot");
            backup.moveInto(target, _ -> true);
            backup.chain().copyTo(new OwnChain(target.folder()));
            return target;
        });

        for (String name : ControlPki.SHARED_FILES) {
            assertThat(target.folder().pki().resolve(name))
                    .hasSameBinaryContentAs(source.folder().pki().resolve(name));
        }
        assertThat(Files.getPosixFilePermissions(target.sharedSecrets().resolve("mesh.key")))
                .isEqualTo(AtomicFile.OWNER_ONLY);
        assertThat(new OwnChain(target.folder()).home().resolve("store/MANIFEST-1"))
                .hasContent("earlier");
        assertThat(target.folder().root().toFile().list()).containsExactlyInAnyOrder("pki", "chain", "account.key");
    }

    @Test
    void existingChainIsNeverRolledBack() throws IOException {
        OwnChain chain = new OwnChain(source.folder());
        Path manifest = Files.writeString(chain.home().resolve("store/MANIFEST-1"), "later");

        backups.unpack(file, source.folder(), backup -> {
            backup.moveInto(source, _ -> true);
            backup.chain().copyTo(chain);
            return source;
        });

        assertThat(manifest).hasContent("later");
    }

    @Test
    void restoreRefusesExistingDataAnotherZoneAndAnEarlierClock() throws IOException {
        ControlMachine other = TestMachines.established(root.resolve("other"), NOW);

        assertThatThrownBy(() -> restore(source, false, NOW)).hasMessageContaining("already has the data");
        assertThatThrownBy(() -> restore(other, true, NOW)).hasMessageContaining("the backup's CA");
        assertThatThrownBy(() -> restore(source, true, NOW.minusSeconds(90))).hasMessageContaining("clock");
        assertThat(ControlMachine.read(source.folder())).isEqualTo(source);
    }

    @Test
    void backupThatWouldFillTheDiskIsRefused() throws IOException {
        Path database = Files.createDirectories(source.etcd().data().resolve("member/snap"))
                .resolve("db");
        try (RandomAccessFile sparse = new RandomAccessFile(database.toFile(), "rw")) {
            sparse.setLength(root.toFile().getTotalSpace());
        }

        assertThatThrownBy(() -> backups.write(source, root.resolve("next.age"), true))
                .hasMessageContaining("must leave 1024 MiB");
        assertThatThrownBy(() -> new BackupSpace(source)
                        .guarding(file, entries -> entries.add("image", database))
                        .addTo((_, _) -> {}))
                .hasMessageContaining("must leave 1024 MiB");
        assertThat(root.resolve("next.age")).doesNotExist();
    }

    @Test
    void entriesCannotLeaveTheFolderOrActivateAChain() {
        assertThat(List.of("../x", "/etc/x", "pki/../../x", "etcd/data/member", "chain/network.json", "kubeconfig"))
                .noneMatch(ControlContents::isAllowed);
    }

    private void restore(ControlMachine target, boolean replaces, Instant now) throws IOException {
        ControlRestore restore = new ControlRestore(
                new MachineSetup(TestMachines.plane(root, now), Optional.of(root), false), replaces, Optional.empty());
        backups.unpack(file, target.folder(), backup -> restore.run(target.folder(), backup));
    }
}
