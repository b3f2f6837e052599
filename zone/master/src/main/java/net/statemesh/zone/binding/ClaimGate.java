// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.binding;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.queue.WorkQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a pod from the scheduler while one of its claims is being provisioned. A kubelet that finds an unbound claim
 * waits 10 to 15 seconds before each further attempt, although provisioning takes about one.
 *
 * <p>The gate only saves time. It releases the pod if a claim is missing, unreadable, refused or overdue, so that the
 * kubelet reports the problem. It is thread-safe.
 */
final class ClaimGate {
    /** The age at which an unbound claim stops delaying its pods. Sleeping storage services get as long to start. */
    static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Logger LOG = LoggerFactory.getLogger(ClaimGate.class);

    /** @param replicaNodes the comma-separated nodes that have a replica of one of the pod's volumes */
    private record Release(String uid, String replicaNodes) {}

    private final WorkQueue<ObjectKey> queue;
    private final Function<ObjectKey, Optional<Pod>> pendingPods;
    private final Function<ObjectKey, Optional<PersistentVolumeClaim>> claims;
    private final Consumer<ObjectKey> onRelease;
    private final InstantSource clock;
    private final Map<ObjectKey, Release> released = new ConcurrentHashMap<>();

    /** @param queue receives the pods for which the caller must run {@link #check} */
    ClaimGate(
            WorkQueue<ObjectKey> queue,
            Function<ObjectKey, Optional<Pod>> pendingPods,
            Function<ObjectKey, Optional<PersistentVolumeClaim>> claims,
            Consumer<ObjectKey> onRelease,
            InstantSource clock) {
        this.queue = queue;
        this.pendingPods = pendingPods;
        this.claims = claims;
        this.onRelease = onRelease;
        this.clock = clock;
    }

    /** Returns the pod as the scheduler should see it, or empty until {@link #check} has released it. Does not block. */
    Optional<Pod> admit(Pod pod) {
        int count = claimsOf(pod).size();
        boolean isSteered = Metadata.annotations(pod).containsKey(VolumeNames.COPIES_ON);
        // The controller takes that annotation from a bound claim, so a failover does not wait for a check.
        if (count == 0 || (count == 1 && isSteered)) {
            return Optional.of(pod);
        }
        Release release = released.get(ObjectKey.of(pod));
        if (release == null || !release.uid().equals(pod.getMetadata().getUid())) {
            queue.add(ObjectKey.of(pod));
            return Optional.empty();
        }
        return Optional.of(
                isSteered || release.replicaNodes().isEmpty()
                        ? pod
                        : pod.edit()
                                .editMetadata()
                                .addToAnnotations(VolumeNames.COPIES_ON, release.replicaNodes())
                                .endMetadata()
                                .build());
    }

    /** Reads the claims of a pending pod, and either releases the pod or queues it again. */
    void check(ObjectKey key) {
        Pod pod = pendingPods.apply(key).orElse(null);
        if (pod == null) {
            return;
        }
        List<PersistentVolumeClaim> found =
                claimsOf(pod).stream().flatMap(claim -> read(claim).stream()).toList();
        if (found.stream().anyMatch(this::isBeingProvisioned)) {
            queue.addAfter(key, POLL_INTERVAL);
            return;
        }
        String replicaNodes = found.stream()
                .flatMap(claim -> Stream.ofNullable(Metadata.annotations(claim).get(VolumeNames.COPIES_ON)))
                .collect(Collectors.joining(","));
        released.put(key, new Release(pod.getMetadata().getUid(), replicaNodes));
        if (pendingPods.apply(key).isEmpty()) {
            released.remove(key); // The pod was deleted during the requests.
        }
        onRelease.accept(key);
    }

    /** Call this when a pod is bound or deleted. */
    void forget(Pod pod) {
        released.computeIfPresent(
                ObjectKey.of(pod),
                (_, release) -> release.uid().equals(pod.getMetadata().getUid()) ? null : release);
    }

    private Optional<PersistentVolumeClaim> read(ObjectKey claim) {
        try {
            return claims.apply(claim);
        } catch (KubernetesClientException e) {
            LOG.debug("event=claim-not-read claim={}", claim, e);
            return Optional.empty();
        }
    }

    private boolean isBeingProvisioned(PersistentVolumeClaim claim) {
        return (claim.getStatus() == null || "Pending".equals(claim.getStatus().getPhase()))
                && !claim.isMarkedForDeletion()
                && Metadata.annotations(claim)
                        .getOrDefault(VolumeNames.WAITS_FOR, "")
                        .isEmpty()
                && clock.instant()
                        .isBefore(Instant.parse(claim.getMetadata().getCreationTimestamp())
                                .plus(MAX_WAIT));
    }

    private static List<ObjectKey> claimsOf(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(source -> new ObjectKey(pod.getMetadata().getNamespace(), source.getClaimName()))
                .toList();
    }
}
