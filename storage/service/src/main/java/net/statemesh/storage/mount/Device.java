// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.nbd.NbdServer;

/**
 * Makes a block device of an NBD socket: QEMU's storage daemon shows the export as a file, and a loop device lies on that. Neither needs a kernel module
 * that a node could lack, and both outlive the storage service: while it restarts, requests wait.
 *
 * @param folder in memory, root's alone
 */
record Device(Path folder) {
    private static final Duration RECONNECTS_FOR = Duration.ofDays(365);

    /** What is done with a device while it is held; it goes by itself when nothing uses it any more. */
    @FunctionalInterface
    interface Use {
        void of(String device) throws IOException, InterruptedException;
    }

    Path socket() {
        return folder.resolve("nbd");
    }

    private Path file() {
        return folder.resolve("disk");
    }

    private Path pidFile() {
        return folder.resolve("qemu.pid");
    }

    void connect() throws IOException, InterruptedException {
        Files.write(file(), new byte[0]);
        Tools.run(
                "qemu-storage-daemon",
                "--daemonize",
                "--pidfile",
                pidFile(),
                "--blockdev",
                "driver=nbd,node-name=volume,discard=unmap,export=%s,reconnect-delay=%d,server.type=unix,server.path=%s"
                        .formatted(NbdServer.GROWING, RECONNECTS_FOR.toSeconds(), socket()),
                "--export",
                "type=fuse,id=file,node-name=volume,writable=on,allow-other=off,mountpoint=" + file());
    }

    void hold(long sizeBytes, Use use) throws IOException, InterruptedException {
        String device = Tools.run(
                "losetup",
                "--find",
                "--show",
                "--direct-io=on",
                "--sector-size",
                Geometry.STANDARD.blockBytes(),
                "--sizelimit",
                sizeBytes,
                file());
        try {
            use.of(device);
        } finally {
            Tools.run("losetup", "--detach", device);
        }
    }

    /** Whatever waits gets an error, and nothing more is written. */
    void cut() throws IOException {
        daemon().ifPresent(ProcessHandle::destroyForcibly);
    }

    boolean isConnected() throws IOException {
        return daemon().isPresent();
    }

    private Optional<ProcessHandle> daemon() throws IOException {
        String pid = Files.exists(pidFile()) ? Files.readString(pidFile()).strip() : "";
        return pid.isEmpty()
                ? Optional.empty()
                : ProcessHandle.of(Long.parseLong(pid))
                        .filter(process -> process.info()
                                .commandLine()
                                .orElse("")
                                .contains(pidFile().toString()));
    }

    void remove() throws IOException, InterruptedException {
        cut();
        if (Tools.isMounted(file())) {
            Tools.run("umount", "--lazy", file());
        }
        for (Path each : List.of(file(), pidFile(), socket())) {
            Files.deleteIfExists(each);
        }
    }
}
