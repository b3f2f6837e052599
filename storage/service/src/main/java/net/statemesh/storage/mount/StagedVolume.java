// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Parts;
import net.statemesh.storage.disk.Libc;
import net.statemesh.storage.mount.VolumeDevice.Attachment;
import net.statemesh.storage.wire.Json;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A volume that is mounted, or being mounted, on this node. Its folder holds the state that the next process needs to
 * resume the mount. The caller serializes {@code resume}, {@code stage} and {@code unstage}. Getters and checks run
 * concurrently with them.
 */
final class StagedVolume implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StagedVolume.class);

    /** Waiting here is faster than the kubelet's retry. */
    private static final Duration ATTACH_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration FOR_EVER = Duration.ofDays(36_500);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private record Note(String key, long attachment, Path point) {}

    private final String id;
    private final Path folder;
    private final NodeMachine machine;
    private final Xfs xfs;
    private final VolumeDevice device;
    private final Parts parts = new Parts();
    private volatile @Nullable Path mountPoint;
    private volatile String lastFailure = "";
    private volatile long filesBytes;
    private long grownToBytes;

    StagedVolume(Path folder, VolumeDevice device, NodeMachine machine) {
        id = folder.getFileName().toString();
        this.folder = folder;
        this.device = device;
        this.machine = machine;
        xfs = new Xfs(machine);
    }

    /** Where the file system is mounted; empty while the volume is not staged. */
    Optional<Path> mountPoint() {
        return Optional.ofNullable(mountPoint);
    }

    /** Checks the file system at {@code point} now. Returns why it has failed, or empty if it works. */
    Optional<String> failure(Path point) throws IOException {
        if (!device.isConnected()) {
            return Optional.of("its block device is disconnected");
        }
        // stat fails with EIO on a file system that has shut down
        return Files.isDirectory(point) ? Optional.empty() : Optional.of("its file system has shut down");
    }

    /** The result of the latest periodic check, without blocking; empty while the mount works. */
    String lastFailure() {
        return lastFailure;
    }

    long filesBytes() {
        return filesBytes;
    }

    void resume() throws IOException {
        if (!Files.exists(noteFile())) {
            device.cut();
            return;
        }
        Note note = Json.read(Files.readAllBytes(noteFile()), Note.class);
        Attachment volume = watched(device.attach(note.key, note.attachment, true));
        mountPoint = note.point;
        Thread.startVirtualThread(() -> {
            try {
                parts.keep(volume.resume());
                volume.awaitReady(FOR_EVER);
                monitor(volume, note.point);
            } catch (IOException | InterruptedException e) {
                LOG.warn("event=not-resumed volume={} cause=\"{}\"", id, e.getMessage());
            }
        });
    }

    boolean isWorking() throws IOException, InterruptedException {
        Path current = mountPoint;
        return current != null && failure(current).isEmpty() && machine.isMounted(current);
    }

    void stage(String key, Path point) throws IOException, InterruptedException {
        stage(key, point, false);
    }

    /** @param isForced whether to fence another node that is using the volume, instead of waiting for it */
    void stage(String key, Path point, boolean isForced) throws IOException, InterruptedException {
        Path current = mountPoint;
        if (current != null && isWorking()) {
            if (!current.equals(point)) {
                throw new IOException("the volume is already staged at " + current + "; unstage it there first");
            }
            return;
        }
        unstage(current == null ? point : current);
        try {
            mount(new Note(key, new SecureRandom().nextLong() | 1, point), isForced);
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.warn("event=not-mounted volume={} cause=\"{}\"", id, e.getMessage());
            unstage(point);
            throw e;
        }
    }

    private void mount(Note note, boolean isForced) throws IOException, InterruptedException {
        long beginMillis = Libc.bootMillis();
        Attachment volume = watched(
                isForced
                        ? device.takeOver(note.key, note.attachment)
                        : device.attach(note.key, note.attachment, false));
        volume.awaitReady(ATTACH_TIMEOUT);
        long attachedMillis = Libc.bootMillis();
        Files.createDirectories(folder);
        parts.keep(volume.connect());
        if (Xfs.needsFormatting(volume.firstBlock())) {
            device.hold(volume.sizeBytes(), path -> xfs.make(path, scratchFile()));
        }
        device.hold(VolumeState.MAX_BYTES, path -> xfs.mount(path, note.point));
        AtomicFile.replace(noteFile(), Json.bytes(note), AtomicFile.OWNER_ONLY);
        mountPoint = note.point;
        monitor(volume, note.point);
        LOG.info(
                "event=mounted volume={} attachMillis={} mountMillis={}",
                id,
                attachedMillis - beginMillis,
                Libc.bootMillis() - attachedMillis);
    }

    private Attachment watched(Attachment volume) {
        parts.keep(volume);
        parts.keep(Daemon.start("fence " + id, Set.of(IOException.class), () -> {
            // On shutdown the interrupt precedes the detach, and the device must survive that.
            if (volume.hasEnded() && !Thread.currentThread().isInterrupted()) {
                device.cut();
            }
            return CHECK_INTERVAL;
        }));
        return volume;
    }

    /** Checks the mount, grows the file system with the volume, and measures how full it is. */
    private void monitor(Attachment volume, Path point) {
        grownToBytes = 0;
        volume.beforeSnapshots(() -> flush(point));
        parts.keep(Daemon.start("tend " + id, Set.of(IOException.class), () -> {
            if (hasFailed(point)) {
                return CHECK_INTERVAL;
            }
            long sizeBytes = volume.sizeBytes();
            if (sizeBytes > grownToBytes) {
                xfs.grow(point, sizeBytes);
                grownToBytes = sizeBytes;
            }
            filesBytes = sizeBytes - Libc.fileSystemUse(point).bytes().available();
            return CHECK_INTERVAL;
        }));
    }

    private boolean hasFailed(Path point) throws IOException {
        String failure = failure(point).orElse("");
        synchronized (this) {
            if (mountPoint == null) {
                return true; // unstaged meanwhile
            }
            if (!failure.isEmpty() && !failure.equals(lastFailure)) {
                LOG.warn("event=mount-failed volume={} cause=\"{}\"", id, failure);
            }
            lastFailure = failure;
        }
        return !failure.isEmpty();
    }

    /** Does nothing if the volume is staged at another path: that mount must keep its device. */
    void unstage(Path point) throws IOException, InterruptedException {
        if (mountPoint().filter(current -> !current.equals(point)).isPresent()) {
            return;
        }
        if (machine.isMounted(point)) {
            flush(point); // umount does not flush while another mount namespace has the file system
            machine.run("umount", point);
        }
        synchronized (this) {
            mountPoint = null;
            lastFailure = "";
        }
        Files.deleteIfExists(noteFile());
        device.remove();
        parts.close();
        filesBytes = 0;
        Files.deleteIfExists(scratchFile());
        if (Files.exists(folder)) {
            AtomicFile.removeDrafts(folder);
            Files.delete(folder);
        }
    }

    private void flush(Path point) {
        try {
            machine.run("sync", "--file-system", point);
        } catch (IOException | InterruptedException e) {
            LOG.warn("event=not-flushed volume={} cause=\"{}\"", id, e.getMessage());
        }
    }

    private Path noteFile() {
        return folder.resolve("staged.json");
    }

    private Path scratchFile() {
        return folder.resolve("prototype");
    }

    /** Leaves the volume mounted. */
    @Override
    public void close() {
        parts.close();
    }
}
