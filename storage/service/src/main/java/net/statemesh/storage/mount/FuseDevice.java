// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.storage.fuse.FuseServer;
import net.statemesh.storage.head.AttachedVolume;
import org.jspecify.annotations.Nullable;

/**
 * A loop device on a file that the storage service serves through FUSE. An idle shell holds the FUSE connection open
 * while the service restarts.
 */
final class FuseDevice implements Device {
    private static final int DESCRIPTOR = 3;

    /** Its arguments are the folder and the PID file. It ends by reading a pipe that nothing writes to. */
    private static final String HOLDER = """
            set -e
            cd "$0"
            exec >holder.log 2>&1 3<>/dev/fuse
            mount --internal-only --no-mtab --no-canonicalize -t fuse -o fd=3,rootmode=100000,user_id=0,group_id=0,nodev,nosuid statemesh "$0/disk"
            mkfifo idle
            exec <>idle
            cd /
            echo $$ >"$1"
            read -r _
            """;

    private final NodeMachine machine;
    private final Path folder;
    private final PidFile holder;
    private volatile @Nullable FuseServer server;

    /** @param folder is in memory, and only root can read it */
    FuseDevice(NodeMachine machine, Path folder) {
        this.machine = machine;
        this.folder = folder;
        holder = new PidFile(folder.resolve("holder.pid"));
    }

    /** Whether an earlier process has begun to create the device. */
    boolean exists() {
        return Files.exists(requests());
    }

    @Override
    public AutoCloseable connect(AttachedVolume volume) throws IOException, InterruptedException {
        FuseServer.createRequestFile(requests());
        Files.createFile(file());
        machine.launch(
                "sh", "-c", "exec setsid --fork sh -c \"$@\" >/dev/null 2>&1", "sh", HOLDER, folder, holder.path());
        holder.awaitProcess("mounting /dev/fuse", folder.resolve("holder.log"));
        return resume(volume);
    }

    @Override
    public AutoCloseable resume(AttachedVolume volume) throws IOException {
        long pid = holder.process()
                .orElseThrow(() -> new IOException("the process that held its FUSE connection has exited"))
                .pid();
        try {
            FuseServer started = new FuseServer(pid, DESCRIPTOR, requests(), volume).start();
            server = started;
            return started;
        } catch (IOException e) {
            holder.kill(); // Otherwise requests would wait for ever.
            throw e;
        }
    }

    @Override
    public void hold(long sizeBytes, Use use) throws IOException, InterruptedException {
        LoopDevice.hold(machine, file(), sizeBytes, use);
    }

    /**
     * Cuts the connection if the holder or the server has failed, so that a mount is never reported as failed while it
     * still takes writes.
     */
    @Override
    public boolean isConnected() throws IOException {
        FuseServer current = server;
        if (holder.process().isPresent() && (current == null || !current.hasFailed())) {
            return true;
        }
        cut();
        return false;
    }

    /** The kernel aborts the connection when its last descriptor is closed. */
    @Override
    public void cut() throws IOException {
        holder.kill();
        Optional.ofNullable(server).ifPresent(FuseServer::close);
    }

    @Override
    public void remove() throws IOException, InterruptedException {
        cut();
        server = null;
        if (machine.isMounted(file())) {
            machine.run("umount", "--lazy", "--internal-only", "--no-canonicalize", file());
        }
        for (Path each :
                List.of(file(), holder.path(), folder.resolve("holder.log"), folder.resolve("idle"), requests())) {
            Files.deleteIfExists(each);
        }
    }

    private Path file() {
        return folder.resolve("disk");
    }

    private Path requests() {
        return folder.resolve("requests");
    }
}
