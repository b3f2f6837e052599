// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.image.ImageProxy;
import net.statemesh.node.image.ScratchRuntime;

/** Serves the image proxy to the kubelet of an enrolled node. */
final class ImageService {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private ImageService() {}

    static Daemon start(NodePaths paths, String registry, ScratchRuntime.Factory runtimes) {
        return Daemon.start("image-service", Set.of(IOException.class), () -> {
            ScratchContainerd.removeAll(paths);
            Files.createDirectories(ContainerdPaths.STATE);
            try (CriChannel containerd = CriChannel.open(ContainerdPaths.SOCKET);
                    var _ = new ImageProxy(containerd, paths.containerd(), registry, runtimes)
                            .listen(ContainerdPaths.IMAGES_SOCKET)) {
                while (Files.exists(ContainerdPaths.IMAGES_SOCKET)) {
                    Thread.sleep(CHECK_INTERVAL);
                }
            }
            return CHECK_INTERVAL;
        });
    }
}
