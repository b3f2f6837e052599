// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.nbd.NbdServer;

/**
 * Turns an NBD socket into a block device. qemu-nbd relays the socket and resends requests after a restart of the
 * storage service, nbdfuse exposes it as a file, and a loop device uses that file. All three outlive the service.
 * QEMU's own FUSE export must not replace them (ADR 44).
 *
 * @param folder in memory, and accessible only to root
 */
record RelayedDevice(NodeMachine machine, Path folder) implements Device {
    private static final Duration RECONNECTS_FOR = Duration.ofDays(365);

    private static final String RELAY = "relay";
    private static final String RELAY_PID = "relay.pid";
    private static final String FUSE = "fuse";
    private static final String FUSE_PID = "fuse.pid";
    private static final String FUSE_LOG = "fuse.log";

    private Path socket() {
        return folder.resolve("nbd");
    }

    private Path file() {
        return folder.resolve(FUSE).resolve("disk");
    }

    @Override
    public AutoCloseable connect(AttachedVolume volume) throws IOException, InterruptedException {
        NbdServer server = resume(volume);
        try {
            startPrograms();
            return server;
        } catch (IOException | InterruptedException e) {
            server.close();
            throw e;
        }
    }

    /** Listens immediately, because QEMU doubles its delay after each failed connection. */
    @Override
    public NbdServer resume(AttachedVolume volume) {
        return new NbdServer(socket(), volume);
    }

    private void startPrograms() throws IOException, InterruptedException {
        machine.launch(
                "qemu-nbd",
                "--fork",
                "--pid-file",
                folder.resolve(RELAY_PID),
                "--socket",
                folder.resolve(RELAY),
                "--discard=unmap",
                "--image-opts",
                "driver=nbd,export=%s,reconnect-delay=%d,server.type=unix,server.path=%s"
                        .formatted(NbdServer.GROWING, RECONNECTS_FOR.toSeconds(), socket()));
        Files.createDirectories(folder.resolve(FUSE));
        machine.launch(
                "sh",
                "-c",
                "exec setsid --fork \"$@\" >\"$0\" 2>&1",
                folder.resolve(FUSE_LOG),
                "nbdfuse",
                "--pidfile",
                folder.resolve(FUSE_PID),
                file(),
                "--unix",
                folder.resolve(RELAY));
        pidFile(FUSE_PID).awaitProcess("nbdfuse", folder.resolve(FUSE_LOG));
    }

    @Override
    public void hold(long sizeBytes, Use use) throws IOException, InterruptedException {
        LoopDevice.hold(machine, file(), sizeBytes, use);
    }

    @Override
    public void cut() throws IOException {
        pidFile(RELAY_PID).kill();
        pidFile(FUSE_PID).kill();
    }

    @Override
    public boolean isConnected() throws IOException {
        return pidFile(FUSE_PID).process().isPresent()
                && pidFile(RELAY_PID).process().isPresent();
    }

    private PidFile pidFile(String name) {
        return new PidFile(folder.resolve(name));
    }

    @Override
    public void remove() throws IOException, InterruptedException {
        cut();
        if (machine.isMounted(folder.resolve(FUSE))) {
            machine.run("umount", "--lazy", folder.resolve(FUSE));
        }
        for (String each : List.of(RELAY, RELAY_PID, FUSE, FUSE_PID, FUSE_LOG)) {
            Files.deleteIfExists(folder.resolve(each));
        }
        Files.deleteIfExists(socket());
    }
}
