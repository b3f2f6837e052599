// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.api.Informers;
import net.statemesh.api.Quantities;
import net.statemesh.api.Reason;
import net.statemesh.api.project.DiskQuota;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectPhase;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;

/** Enforces the quotas on ephemeral storage, pulled images and API objects, whose use is known only after it has been written. */
public final class MeasuredQuotas implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(2);
    private static final int PAUSE_PER_WORK = 10;
    private static final int MAX_CONCURRENT_READS = 16;

    /** The pod's own grace period would let it go on writing. */
    private static final long GRACE_SECONDS = 2;

    /** Measures API objects in bytes by namespace. It may leave out namespaces that are within their limits. */
    @FunctionalInterface
    public interface ObjectSizes {
        Map<String, Long> measure(Map<String, Long> limits) throws IOException, InterruptedException;
    }

    /** Reads the kubelets' full statistics, and what the nodes measure in addition. */
    public record NodeDisks(NodeReader summaries, NodeReader details) {}

    private final KubernetesClient client;
    private final Parts parts = new Parts();
    private final SharedIndexInformer<Project> projects;
    private final CompletableFuture<Void> synced;
    private final EventRecorder events;
    private final Map<String, NodeDiskUse> lastUse = new ConcurrentHashMap<>();

    /** Starts two loops that work while this master leads. */
    public MeasuredQuotas(
            KubernetesClient client,
            String actor,
            BooleanSupplier leads,
            Supplier<Optional<List<Pod>>> pods,
            NodeDisks disks,
            ObjectSizes objects) {
        this.client = client;
        events = parts.keep(new EventRecorder(client, actor, Clock.systemUTC()));
        projects = parts.keep(Informers.lean(client.resources(Project.class)).exceptionHandler((_, _) -> true));
        synced = projects.start().toCompletableFuture();
        repeat(DiskQuota.EPHEMERAL_STORAGE, leads, limits -> pods.get().ifPresent(all -> evict(all, disks, limits)));
        repeat(
                DiskQuota.API_OBJECTS,
                leads,
                limits -> new ApiObjectQuota(client).enforce(limits, objects.measure(limits)));
    }

    private interface Round {
        void run(Map<String, Long> limits) throws IOException, InterruptedException;
    }

    private void repeat(DiskQuota quota, BooleanSupplier leads, Round round) {
        parts.keep(Daemon.start(
                "quota-" + quota.field(), Set.of(IOException.class, KubernetesClientException.class), () -> {
                    synced.get();
                    long beginNanos = System.nanoTime();
                    if (leads.getAsBoolean()) {
                        round.run(limits(quota));
                    } else {
                        lastUse.clear(); // It would be outdated when this master leads again.
                    }
                    return Duration.ofNanos(Math.clamp(
                            (System.nanoTime() - beginNanos) * PAUSE_PER_WORK,
                            INTERVAL.toNanos(),
                            MAX_INTERVAL.toNanos()));
                }));
    }

    /** A failed project is left out, because the namespace with its name belongs to somebody else. */
    private Map<String, Long> limits(DiskQuota quota) {
        Map<String, Long> limits = new HashMap<>();
        for (Project project : projects.getStore().list()) {
            if (project.getStatus() != null
                    && project.getStatus().phase() != null
                    && project.getStatus().phase() != ProjectPhase.FAILED) {
                Optional.ofNullable(project.getSpec())
                        .map(ProjectSpec::quota)
                        .map(quota::of)
                        .ifPresent(limit -> limits.put(project.getMetadata().getName(), Quantities.bytes(limit)));
            }
        }
        return limits;
    }

    private void evict(List<Pod> pods, NodeDisks disks, Map<String, Long> limits) {
        Map<String, Long> imageLimits = limits(DiskQuota.IMAGES);
        Map<String, List<Pod>> byNode = pods.stream()
                .filter(pod -> limits.containsKey(pod.getMetadata().getNamespace())
                        || imageLimits.containsKey(pod.getMetadata().getNamespace()))
                .filter(pod -> pod.getStatus().getHostIP() != null)
                .collect(Collectors.groupingBy(pod -> pod.getStatus().getHostIP()));
        lastUse.keySet().retainAll(byNode.keySet());
        byNode.entrySet().stream()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_READS, node -> {
                    JsonNode summary = disks.summaries().read(node.getKey()).join();
                    JsonNode details = disks.details().read(node.getKey()).join();
                    NodeDiskUse use = lastUse.getOrDefault(node.getKey(), NodeDiskUse.UNKNOWN)
                            .updated(node.getValue(), summary, details);
                    lastUse.put(node.getKey(), use);
                    return Stream.concat(
                            EphemeralQuota.evictions(node.getValue(), use, limits).stream(),
                            EphemeralQuota.imageEvictions(node.getValue(), use, imageLimits).stream());
                }))
                .flatMap(evictions -> evictions)
                .filter(eviction -> !isEvicted(eviction.pod()))
                .forEach(this::evict);
    }

    /** An evicted pod remains for as long as its node is unreachable. */
    private static boolean isEvicted(Pod pod) {
        Long graceSeconds = pod.getMetadata().getDeletionGracePeriodSeconds();
        return graceSeconds != null && graceSeconds <= GRACE_SECONDS;
    }

    private void evict(EphemeralQuota.Eviction eviction) {
        ExactDeletion.deleteWithin(client, eviction.pod(), GRACE_SECONDS);
        events.record(eviction.pod(), EventRecorder.WARNING, Reason.QUOTA_EXCEEDED, eviction.message());
    }

    @Override
    public void close() {
        parts.close();
    }
}
