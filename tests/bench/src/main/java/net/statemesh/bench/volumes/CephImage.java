// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;

/**
 * Mounts an RBD image with three replicas, on a monitor and three BlueStore OSDs on loopback. It goes through qemu-nbd, nbdfuse and a loop device, which
 * needs no kernel module. Ceph keeps its defaults, so it encrypts nothing.
 */
final class CephImage {
    private static final int OSDS = 3;
    private static final String MOUNT = """
            set -e; cd "$0"; mkdir fuse mounted
            qemu-nbd --fork --pid-file "$PWD/relay.pid" --socket "$PWD/relay" --format raw --cache none "rbd:rbd/image:conf=$PWD/ceph.conf"
            setsid --fork nbdfuse --pidfile fuse.ready fuse/disk --unix relay >fuse.log 2>&1
            timeout 20 sh -c 'until [ -e fuse.ready ]; do sleep 0.1; done'
            device=$(losetup --find --show --direct-io=on --sector-size 4096 fuse/disk)
            trap 'losetup --detach "$device"' EXIT
            mkfs.xfs -q -K "$device"
            mount "$device" mounted
            """;

    private CephImage() {}

    /** Returns the mount point. {@code parts} unmounts it and stops Ceph. */
    static Path mount(Path folder, long sizeBytes, Parts parts) throws IOException, InterruptedException {
        UUID cluster = UUID.randomUUID();
        int port = FreePorts.one();
        Path file = Files.writeString(
                Files.createDirectories(folder).resolve("ceph.conf"), configuration(cluster, port, folder));
        Path map = folder.resolve("monmap");
        Commands.run("monmaptool", "--create", "--addv", "a", "[v2:127.0.0.1:" + port + "]", "--fsid", cluster, map);
        Commands.run("ceph-mon", "-c", file, "-i", "a", "--mkfs", "--monmap", map);
        start(parts, folder.resolve("mon.a.pid"), "ceph-mon", "-c", file, "-i", "a");
        for (int i = 0; i < OSDS; i++) {
            UUID osd = UUID.randomUUID();
            String id = Commands.run("ceph", "-c", file, "osd", "new", osd);
            Files.createDirectories(folder.resolve("osd-" + id));
            Commands.run("ceph-osd", "-c", file, "-i", id, "--mkfs", "--osd-uuid", osd);
            start(parts, folder.resolve("osd." + id + ".pid"), "ceph-osd", "-c", file, "-i", id);
        }
        Commands.run("ceph", "-c", file, "osd", "pool", "create", "rbd", 32);
        Commands.run("rbd", "-c", file, "create", "image", "--size", sizeBytes >> 20);
        parts.keep(() -> stop(folder.resolve("relay.pid")));
        parts.keep(() -> Commands.run("umount", "--lazy", folder.resolve("fuse")));
        Commands.run("sh", "-c", MOUNT, folder);
        parts.keep(() -> Commands.run("umount", folder.resolve("mounted")));
        return folder.resolve("mounted");
    }

    private static String configuration(UUID cluster, int port, Path folder) {
        return """
            [global]
            fsid = %1$s
            mon host = [v2:127.0.0.1:%2$d]
            public addr = 127.0.0.1
            auth cluster required = none
            auth service required = none
            auth client required = none
            run dir = %3$s
            log file = %3$s/$name.log
            mon cluster log file = %3$s/cluster.log
            pid file = %3$s/$name.pid
            mon data = %3$s/mon
            osd data = %3$s/osd-$id
            osd crush chooseleaf type = 0
            osd pool default size = 3
            bluestore block size = 6G
            """.formatted(cluster, port, folder);
    }

    private static void start(Parts parts, Path pidFile, Object... daemon) throws IOException, InterruptedException {
        parts.keep(() -> stop(pidFile));
        Commands.run(daemon);
    }

    private static void stop(Path pidFile) throws IOException {
        if (Files.exists(pidFile)) {
            ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
                    .ifPresent(ProcessHandle::destroyForcibly);
        }
    }
}
