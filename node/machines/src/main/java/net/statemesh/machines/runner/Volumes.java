// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.LockFile;

/**
 * The runner's hold on its volumes.
 *
 * <p>A ticket on each volume decides which side of a live migration continues. The source writes the tickets, and must
 * remove them before it resumes. The target must find them after it has fenced the source. A fenced source cannot
 * remove them, so at most one side succeeds.
 */
final class Volumes {
    private static final String TICKET = "migration-ticket";

    // A standby folder has these two files, and writing to one asks the storage service for the volume.
    private static final String MOUNT = "mount";
    private static final String TAKE_OVER = "take-over";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Longer than the storage service tries. */
    static final Duration MOUNT_LIMIT = Duration.ofSeconds(25);

    private final List<Path> folders;

    Volumes(List<Path> folders) {
        this.folders = folders;
    }

    /** Whether every volume is a standby folder, which the storage service can replace while the pod runs. */
    boolean areStandingBy() {
        return folders.stream().allMatch(Volumes::isStandingBy);
    }

    /**
     * Prepares a boot. A pod that a guest has migrated to gets standby folders again whenever its volumes are
     * remounted.
     */
    void open() throws IOException, InterruptedException {
        request(MOUNT);
        removeTickets();
    }

    /** Fences the source, and fails unless the source has left the disks as they were when it sent the guest. */
    void takeOver(String ticket) throws IOException, InterruptedException {
        request(TAKE_OVER);
        for (Path folder : folders) {
            if (Files.notExists(folder.resolve(TICKET))
                    || !Files.readString(folder.resolve(TICKET)).equals(ticket)) {
                throw new IOException("the disk " + folder.getFileName() + " has been used since the guest was sent");
            }
        }
    }

    void writeTickets(String ticket) throws IOException {
        for (Path folder : folders) {
            Files.writeString(folder.resolve(TICKET), ticket);
            AtomicFile.sync(folder.resolve(TICKET));
            AtomicFile.sync(folder);
        }
    }

    /** Returns normally only if the removal is durable, which it cannot be on a volume that has moved. */
    void removeTickets() throws IOException {
        for (Path folder : folders) {
            if (Files.deleteIfExists(folder.resolve(TICKET))) {
                AtomicFile.sync(folder);
            }
        }
    }

    private void request(String file) throws IOException, InterruptedException {
        for (Path folder : folders) {
            if (isStandingBy(folder)) {
                Files.writeString(folder.resolve(file), "1", StandardOpenOption.WRITE);
            }
        }
        long deadlineNanos = System.nanoTime() + MOUNT_LIMIT.toNanos();
        for (Path folder : folders) {
            while (isStandingBy(folder)) {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new IOException("the disk " + folder.getFileName() + " was not mounted within "
                            + MOUNT_LIMIT.toSeconds() + " s");
                }
                Thread.sleep(POLL_INTERVAL);
            }
            // A volume is fenced between nodes, but two pods on one node can both mount it. The lock is never released.
            var _ = LockFile.take(
                    folder.resolve("lock"),
                    () -> new IOException("another virtual machine is using the disk " + folder.getFileName()));
        }
    }

    private static boolean isStandingBy(Path folder) {
        return Files.exists(folder.resolve(MOUNT)) && Files.notExists(folder.resolve("lock"));
    }
}
