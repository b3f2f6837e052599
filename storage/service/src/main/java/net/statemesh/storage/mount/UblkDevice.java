// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.AtomicFile;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.ublk.UblkControl;
import net.statemesh.storage.ublk.UblkQueue;
import org.jspecify.annotations.Nullable;

/**
 * A ublk device. The kernel passes requests directly to this process, and reissues unfinished ones to its successor.
 */
final class UblkDevice implements Device {
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    private final NodeMachine machine;
    private final Path numberFile;
    private volatile @Nullable UblkQueue queue;

    UblkDevice(NodeMachine machine, Path folder) {
        this.machine = machine;
        numberFile = folder.resolve("ublk");
    }

    boolean exists() {
        return Files.exists(numberFile);
    }

    private UblkControl control() throws IOException {
        return new UblkControl(Integer.parseInt(Files.readString(numberFile)));
    }

    @Override
    public AutoCloseable connect(AttachedVolume volume) throws IOException {
        UblkControl control = UblkControl.add();
        AtomicFile.replace(
                numberFile,
                Integer.toString(control.number()).getBytes(StandardCharsets.US_ASCII),
                AtomicFile.OWNER_ONLY);
        return keep(control.start(volume));
    }

    @Override
    public AutoCloseable resume(AttachedVolume volume) throws IOException, InterruptedException {
        return keep(control().recover(volume.awaitReady(FOR_EVER)));
    }

    private UblkQueue keep(UblkQueue serving) {
        queue = serving;
        return serving;
    }

    @Override
    public void hold(long sizeBytes, Use use) throws IOException, InterruptedException {
        if (sizeBytes == VolumeState.MAX_BYTES) {
            use.of(control().blockDevice().toString());
        } else {
            LoopDevice.hold(machine, control().blockDevice(), sizeBytes, use);
        }
    }

    @Override
    public boolean isConnected() throws IOException {
        return exists() && Files.exists(control().blockDevice());
    }

    /** Must not overlap {@link #remove}, after which another volume may get the device number. */
    @Override
    public synchronized void cut() throws IOException {
        Optional.ofNullable(queue).ifPresent(UblkQueue::failAll);
        if (isConnected()) {
            control().stop();
        }
    }

    @Override
    public synchronized void remove() throws IOException {
        cut();
        if (exists()) {
            UblkControl control = control();
            Files.delete(numberFile);
            control.deleteWhenUnused();
        }
    }
}
