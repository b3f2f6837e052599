// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.validator.node.ValidatorNode;

/** Keeps a backup from filling the disk that etcd and the ledger need. */
record BackupSpace(ControlMachine machine) {
    private static final long RESERVE_BYTES = 1L << 30;

    /** Throws unless the temporary copies of etcd, the chain and the ledger fit. */
    void requireForCopies() throws IOException {
        ZoneFolder folder = machine.folder();
        // The compressed dump is smaller than its database. For an external one, the previous dump is the only measure.
        require(sizeBytes(machine.etcd().data().resolve("member/snap/db"))
                + sizeBytes(new OwnChain(folder).home().resolve(ValidatorNode.STORE))
                + Math.max(
                        sizeBytes(LedgerDatabase.onControlMachine(folder).tables()),
                        2 * sizeBytes(BillingRecord.home(folder))));
    }

    /** Checks the space for each entry, if the backup's file shares the zone's file system. */
    Archive.Content guarding(Path file, Archive.Content content) throws IOException {
        if (!Files.getAttribute(file.toAbsolutePath().resolveSibling(""), "unix:dev")
                .equals(Files.getAttribute(machine.folder().root(), "unix:dev"))) {
            return content;
        }
        return entries -> content.addTo((name, path) -> {
            require(path.toFile().length());
            entries.add(name, path);
        });
    }

    private void require(long bytes) {
        Path root = machine.folder().root();
        long freeBytes = root.toFile().getUsableSpace();
        if (freeBytes - bytes < RESERVE_BYTES) {
            throw new StateMeshException(
                    ZoneBackupErrors.NOT_WRITTEN,
                    "the backup needs %d MiB and must leave %d MiB, but the disk of %s has %d MiB free."
                            .formatted(bytes >> 20, RESERVE_BYTES >> 20, root, freeBytes >> 20),
                    "free some space, or enlarge the disk",
                    "a backup to a bucket or to another disk needs no space for images");
        }
    }

    private static long sizeBytes(Path path) throws IOException {
        long total = path.toFile().length();
        for (Path child : BackupContents.children(path)) {
            total += sizeBytes(child);
        }
        return total;
    }
}
