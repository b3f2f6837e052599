// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.cri.ImageLayers;
import net.statemesh.node.volume.Mount;

/**
 * The disk space of a node's pods, in bytes by pod UID.
 *
 * @param files exited containers, and deleted files that are still open
 * @param images the unpacked images of the pod, together with those of the project's pods that have smaller ones
 */
public record DiskUse(Map<String, Long> files, Map<String, Long> images) {
    private static final Path LOGS = Path.of("/var/log/pods");

    public static DiskUse measure(Collection<Pod> pods, Path containerdSocket, Path kubeletFolder) {
        if (pods.isEmpty()) {
            return new DiskUse(Map.of(), Map.of());
        }
        try (CriChannel channel = CriChannel.open(containerdSocket)) {
            CriRuntime runtime = new CriRuntime(channel);
            List<Path> nodeDisks = Stream.concat(
                            Stream.of(kubeletFolder),
                            Mount.all().stream()
                                    .filter(mount -> mount.type().equals("overlay"))
                                    .map(Mount::point))
                    .toList();
            Map<String, Long> files = new HashMap<>(ExitedContainers.measure(pods, runtime.writableBytes(), LOGS));
            DeletedFiles.measure(Path.of("/proc"), Set.copyOf(files.keySet()), nodeDisks)
                    .forEach((pod, bytes) -> files.merge(pod, bytes, Long::sum));
            return new DiskUse(files, PulledImages.measure(pods, new ImageLayers(channel).byPod()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
