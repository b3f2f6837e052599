// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.StatusConditions;

/** Measures what exited containers keep on the disk until their pod is deleted. */
final class ExitedContainers {
    private ExitedContainers() {}

    /** Returns the bytes by pod UID. */
    static Map<String, Long> measure(Collection<Pod> pods, Map<String, Long> writableBytes, Path logs) {
        return pods.stream()
                .collect(Collectors.toMap(
                        pod -> pod.getMetadata().getUid(),
                        pod -> exited(pod)
                                        .mapToLong(id -> writableBytes.getOrDefault(id, 0L))
                                        .sum()
                                + (StatusConditions.isFinished(pod) ? logBytes(pod.getMetadata(), logs) : 0)));
    }

    private static Stream<String> exited(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.of(
                        status.getInitContainerStatuses(),
                        status.getContainerStatuses(),
                        status.getEphemeralContainerStatuses()))
                .flatMap(List::stream)
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .flatMap(state -> Optional.ofNullable(state)
                        .map(ContainerState::getTerminated)
                        .map(ContainerStateTerminated::getContainerID)
                        .stream())
                .map(id -> id.replaceFirst(".*://", ""))
                .distinct();
    }

    private static long logBytes(ObjectMeta pod, Path logs) {
        try (Stream<Path> files =
                Files.walk(logs.resolve(String.join("_", pod.getNamespace(), pod.getName(), pod.getUid())))) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException | UncheckedIOException _) {
            return 0; // The kubelet is removing them.
        }
    }
}
