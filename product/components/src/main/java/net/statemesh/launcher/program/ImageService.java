// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.machine.DiskReserve;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.image.DiskHeadroom;
import net.statemesh.node.image.ImageProxy;
import net.statemesh.node.image.ScratchRuntime;
import net.statemesh.storage.disk.Libc;

/** Serves the image proxy to the kubelet of an enrolled node. */
final class ImageService {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private ImageService() {}

    static Daemon start(NodePaths paths, String registry, ScratchRuntime.Factory runtimes) {
        return Daemon.start("image-service", Set.of(IOException.class), () -> {
            ScratchContainerd.removeAll(paths.containerd(), ContainerdPaths.STATE);
            Files.createDirectories(ContainerdPaths.STATE);
            try (CriChannel containerd = CriChannel.open(ContainerdPaths.SOCKET);
                    var _ = new ImageProxy(containerd, paths.containerd(), registry, runtimes, () -> headroom(paths))
                            .listen(ContainerdPaths.IMAGES_SOCKET)) {
                while (Files.exists(ContainerdPaths.IMAGES_SOCKET)) {
                    Thread.sleep(CHECK_INTERVAL);
                }
            }
            return CHECK_INTERVAL;
        });
    }

    private static DiskHeadroom headroom(NodePaths paths) throws IOException {
        Libc.FileSystemUse disk = Libc.fileSystemUse(paths.containerd());
        long reserveBytes = MachineObserver.kubeletReserveOf(paths.node())
                .applyAsLong(disk.bytes().total());
        long reserveInodes = disk.inodes().total() / 100 * DiskReserve.NODE_INODES_PERCENT;
        return new DiskHeadroom(
                disk.bytes().available() - reserveBytes, disk.inodes().free() - reserveInodes);
    }
}
