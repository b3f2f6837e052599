// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.fuse.FuseServer;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.head.Heads;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.wire.Caller;

/**
 * Joins the primary of a volume to its block device frontend: ublk where the machine has it, then FUSE, and otherwise
 * NBD.
 */
final class ReplicatedDevice implements VolumeDevice {
    private final String id;
    private final Heads heads;
    private final Device device;

    /** A volume that an earlier process staged in {@code folder} keeps its frontend. */
    ReplicatedDevice(Path folder, Heads heads, NodeMachine machine) {
        id = folder.getFileName().toString();
        this.heads = heads;
        boolean isNew = !Files.exists(folder);
        UblkDevice ublk = new UblkDevice(machine, folder);
        FuseDevice fuse = new FuseDevice(machine, folder);
        if (ublk.exists() || (isNew && machine.hasUblk())) {
            device = ublk;
        } else if (fuse.exists() || (isNew && FuseServer.isSupported())) {
            device = fuse;
        } else {
            device = new RelayedDevice(machine, folder);
        }
    }

    @Override
    public Attachment attach(String key, long attachment, boolean isResumed) {
        return new Attached(heads.attach(id, new VolumeKey(key), attachment, isResumed), device);
    }

    @Override
    public Attachment takeOver(String key, long attachment) {
        return new Attached(heads.takeOver(id, new VolumeKey(key), attachment), device);
    }

    @Override
    public void hold(long sizeBytes, Device.Use use) throws IOException, InterruptedException {
        device.hold(sizeBytes, use);
    }

    @Override
    public boolean isConnected() throws IOException {
        return device.isConnected();
    }

    @Override
    public void cut() throws IOException {
        device.cut();
    }

    @Override
    public void remove() throws IOException, InterruptedException {
        device.remove();
    }

    private record Attached(AttachedVolume volume, Device device) implements Attachment {
        @Override
        public void awaitReady(Duration timeout) throws IOException, InterruptedException {
            volume.awaitReady(timeout);
        }

        @Override
        public AutoCloseable connect() throws IOException, InterruptedException {
            return device.connect(volume);
        }

        @Override
        public AutoCloseable resume() throws IOException, InterruptedException {
            return device.resume(volume);
        }

        @Override
        public byte[] firstBlock() throws IOException, InterruptedException {
            return Caller.await(CompletableFuture.completedFuture(0)
                    .thenComposeAsync(at -> volume.read(at, Geometry.STANDARD.blockBytes()), volume.loop()));
        }

        @Override
        public long sizeBytes() {
            return volume.sizeBytes();
        }

        @Override
        public boolean hasEnded() {
            return volume.hasEnded();
        }

        @Override
        public void beforeSnapshots(Runnable flush) {
            volume.beforeSnapshots(flush);
        }

        @Override
        public void close() {
            volume.close();
        }
    }
}
