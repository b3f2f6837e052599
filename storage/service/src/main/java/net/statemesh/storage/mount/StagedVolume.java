// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.store.Geometry;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Parts;
import net.statemesh.storage.disk.Libc;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.head.Heads;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.wire.Caller;
import net.statemesh.storage.wire.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One volume that is mounted on this node, or about to be. Its folder lets the next process go on where this one ends. */
final class StagedVolume implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StagedVolume.class);

    /** Waiting here is quicker than a kubelet's next attempt. */
    private static final Duration ATTACHING = Duration.ofSeconds(20);

    private static final Duration FOR_EVER = Duration.ofDays(36_500);
    private static final Duration LOOKS = Duration.ofSeconds(1);

    private record Note(String key, long attachment, Path point) {}

    private final String id;
    private final Path folder;
    private final Heads heads;
    private final NodeMachine machine;
    private final Xfs xfs;
    private final Device device;
    private final Parts parts = new Parts();
    private volatile long filesBytes;
    private long grownToBytes;

    StagedVolume(Path folder, Heads heads, NodeMachine machine) {
        id = folder.getFileName().toString();
        this.folder = folder;
        this.heads = heads;
        this.machine = machine;
        xfs = new Xfs(machine);
        UblkDevice direct = new UblkDevice(machine, folder);
        device = direct.exists() || (!Files.exists(folder) && machine.hasUblk())
                ? direct
                : new RelayedDevice(machine, folder);
    }

    long filesBytes() {
        return filesBytes;
    }

    /** After a restart of the service. */
    void resume() throws IOException {
        if (!Files.exists(noteFile())) {
            device.cut();
            return;
        }
        Note note = Json.read(Files.readAllBytes(noteFile()), Note.class);
        AttachedVolume volume = attach(note, true);
        Thread.startVirtualThread(() -> {
            try {
                parts.keep(device.resume(volume));
                tend(volume.awaitReady(FOR_EVER), note.point);
            } catch (IOException | InterruptedException e) {
                LOG.warn("event=not-resumed volume={} cause=\"{}\"", id, e.getMessage());
            }
        });
    }

    void stage(String key, Path point) throws IOException, InterruptedException {
        // a file system that has shut down is no folder any more
        if (Files.exists(noteFile()) && device.isConnected() && Files.isDirectory(point) && machine.isMounted(point)) {
            return;
        }
        unstage(point);
        try {
            mount(new Note(key, new SecureRandom().nextLong() | 1, point));
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.warn("event=not-mounted volume={} cause=\"{}\"", id, e.getMessage());
            unstage(point);
            throw e;
        }
    }

    private void mount(Note note) throws IOException, InterruptedException {
        long beginMillis = Libc.bootMillis();
        AttachedVolume volume = attach(note, false).awaitReady(ATTACHING);
        long attachedMillis = Libc.bootMillis();
        Files.createDirectories(folder);
        parts.keep(device.connect(volume));
        if (Xfs.isToBeMade(Caller.await(CompletableFuture.completedFuture(0)
                .thenComposeAsync(at -> volume.read(at, Geometry.STANDARD.blockBytes()), volume.loop())))) {
            device.hold(volume.sizeBytes(), path -> xfs.make(path, scratchFile()));
        }
        device.hold(VolumeState.MAX_BYTES, path -> xfs.mount(path, note.point));
        AtomicFile.replace(noteFile(), Json.bytes(note), AtomicFile.OWNER_ONLY);
        tend(volume, note.point);
        LOG.info(
                "event=mounted volume={} attachMillis={} mountMillis={}",
                id,
                attachedMillis - beginMillis,
                Libc.bootMillis() - attachedMillis);
    }

    private AttachedVolume attach(Note note, boolean isResumed) {
        AttachedVolume volume = parts.keep(heads.attach(id, new VolumeKey(note.key), note.attachment, isResumed));
        parts.keep(Daemon.start("fence " + id, Set.of(IOException.class), () -> {
            // an interrupt comes before the end that this process itself makes, which the device is to outlive
            if (volume.hasEnded() && !Thread.currentThread().isInterrupted()) {
                device.cut();
            }
            return LOOKS;
        }));
        return volume;
    }

    /** Lets the file system follow the volume's size, and looks how full it is. */
    private void tend(AttachedVolume volume, Path point) {
        grownToBytes = 0;
        volume.beforeSnapshots(() -> flush(point));
        parts.keep(Daemon.start("tend " + id, Set.of(IOException.class), () -> {
            long sizeBytes = volume.sizeBytes();
            if (sizeBytes > grownToBytes) {
                xfs.grow(point, sizeBytes);
                grownToBytes = sizeBytes;
            }
            filesBytes = sizeBytes - Files.getFileStore(point).getUsableSpace();
            return LOOKS;
        }));
    }

    void unstage(Path point) throws IOException, InterruptedException {
        if (machine.isMounted(point)) {
            flush(point); // umount writes nothing while another mount namespace still shows the file system
            machine.run("umount", point);
        }
        Files.deleteIfExists(noteFile());
        device.remove();
        parts.close();
        filesBytes = 0;
        Files.deleteIfExists(scratchFile());
        Files.deleteIfExists(folder);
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

    /** The mount stays. */
    @Override
    public void close() {
        parts.close();
    }
}
