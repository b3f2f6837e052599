// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.housekeeping;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.pod.PodWorkers;
import net.statemesh.node.process.DiskUse;
import net.statemesh.node.state.PodPaths;

/** Evicts pods that exceed their ephemeral storage limits. Only pods with such a limit are measured. */
final class StorageWatch implements AutoCloseable {
    private static final Duration ROUND = Duration.ofSeconds(10);
    /** The pause between rounds is at least this multiple of the measuring time. */
    private static final int SHARE = 20;

    private final PodWorkers pods;
    private final PodPaths paths;
    private final ContainerRuntime runtime;
    private final Clock clock;
    private final Daemon rounds;

    StorageWatch(PodWorkers pods, PodPaths paths, ContainerRuntime runtime, Clock clock) {
        this.pods = pods;
        this.paths = paths;
        this.runtime = runtime;
        this.clock = clock;
        this.rounds = Daemon.start("storage-limits", Set.of(StateMeshException.class), this::round);
    }

    private Duration round() {
        Instant begin = clock.instant();
        List<Pod> limited = pods.all().stream()
                .filter(PodPhases::mayRun)
                .filter(StorageLimits::has)
                .toList();
        if (!limited.isEmpty()) {
            Map<String, Long> layers = runtime.writableBytes();
            limited.forEach(pod -> StorageLimits.exceeded(pod, use(pod, layers))
                    .ifPresent(why -> pods.evict(pod.getMetadata().getUid(), "Evicted", why)));
        }
        Duration rest = Duration.between(begin, clock.instant()).multipliedBy(SHARE);
        return rest.compareTo(ROUND) > 0 ? rest : ROUND;
    }

    private StorageLimits.Use use(Pod pod, Map<String, Long> layers) {
        Map<String, Path> volumes = pod.getSpec().getVolumes().stream()
                .filter(StorageWatch::onDisk)
                .collect(Collectors.toMap(
                        Volume::getName,
                        volume -> paths.volume(pod.getMetadata().getUid(), volume.getName())));
        Map<String, Path> logs = Stream.concat(
                        pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .collect(Collectors.toMap(
                        container -> container.getName(),
                        container -> paths.logs(pod).resolve(container.getName())));
        Map<Path, Long> sizes = DiskUse.bytes(
                Stream.concat(volumes.values().stream(), logs.values().stream()).toList());
        Map<String, Long> containers = sizes(logs, sizes);
        for (ContainerView container : pods.view(pod.getMetadata().getUid()).containers()) {
            containers.merge(container.name(), layers.getOrDefault(container.id(), 0L), Long::sum);
        }
        return new StorageLimits.Use(sizes(volumes, sizes), containers);
    }

    private static Map<String, Long> sizes(Map<String, Path> folders, Map<Path, Long> sizes) {
        Map<String, Long> named = new HashMap<>();
        folders.forEach((name, folder) -> named.put(name, sizes.getOrDefault(folder, 0L)));
        return named;
    }

    private static boolean onDisk(Volume volume) {
        return volume.getSecret() == null
                && (volume.getEmptyDir() == null
                        || !"Memory".equals(volume.getEmptyDir().getMedium()));
    }

    @Override
    public void close() {
        rounds.close();
    }
}
