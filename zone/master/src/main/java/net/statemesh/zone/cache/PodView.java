// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;

/**
 * Overlays the cached pods with the application controller's writes that the watch has not shown yet. Otherwise it
 * could create a pod twice. Other controllers' writes are not tracked. Thread-safe.
 */
public final class PodView {
    /** Unobserved writes expire, because a pod can be created and deleted while the watch is disconnected. */
    static final Duration FORGET_AFTER = Duration.ofMinutes(1);

    /** A sweep reads every pod that was deleted in the last minute, which is too much for each reconciliation. */
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

    private record Write(Pod pod, Instant at) {}

    private final ZoneCache cache;
    private final Clock clock;
    private final Map<String, Write> created = new ConcurrentHashMap<>();
    private final Map<String, Write> draining = new ConcurrentHashMap<>();
    private final Map<String, Write> ending = new ConcurrentHashMap<>();
    private final Map<String, Write> gone = new ConcurrentHashMap<>();

    private volatile Instant sweptAt = Instant.EPOCH;

    public PodView(ZoneCache cache, Clock clock) {
        this.cache = cache;
        this.clock = clock;
        cache.pods().addEventHandler(new Forgetting());
    }

    public void created(Pod pod) {
        String uid = pod.getMetadata().getUid();
        created.put(uid, new Write(pod, clock.instant()));
        if (gone.containsKey(uid)
                || cache.pods().getIndexer().getByKey(ObjectKey.of(pod).toString()) != null) {
            created.remove(uid);
        }
    }

    public void draining(Pod marked) {
        draining.put(marked.getMetadata().getUid(), new Write(marked, clock.instant()));
    }

    /** Records that the pod's deletion was requested. */
    public void ending(Pod pod) {
        ending.put(pod.getMetadata().getUid(), new Write(pod, clock.instant()));
    }

    /** Returns the application's replicas, regardless of their owner's UID. */
    public List<Pod> ofApplication(ObjectKey application) {
        return overlaid(
                () -> cache.podsOfApplication(application),
                pod -> ZoneCache.applicationKey(pod).equals(application.toString()));
    }

    public List<Pod> ofProject(String project) {
        return overlaid(
                () -> cache.podsOfProject(project),
                pod -> pod.getMetadata().getNamespace().equals(project));
    }

    /** Reads the overlays before the cache, because the watch removes a write from them once the cache shows it. */
    private List<Pod> overlaid(Supplier<List<Pod>> cached, Predicate<Pod> wanted) {
        forgetOldWrites();
        Map<String, Pod> drained = snapshot(draining, wanted);
        Map<String, Pod> ended = snapshot(ending, wanted);
        Map<String, Pod> byUid = snapshot(created, wanted);
        cached.get().forEach(pod -> byUid.put(uid(pod), pod));
        return byUid.values().stream()
                .map(pod -> isMarked(pod) ? pod : drained.getOrDefault(uid(pod), pod))
                .map(pod -> ended.containsKey(uid(pod)) ? asEnding(pod) : pod)
                .toList();
    }

    private static Map<String, Pod> snapshot(Map<String, Write> writes, Predicate<Pod> wanted) {
        Map<String, Pod> byUid = new LinkedHashMap<>();
        writes.values().stream().map(Write::pod).filter(wanted).forEach(pod -> byUid.put(uid(pod), pod));
        return byUid;
    }

    private void forgetOldWrites() {
        Instant now = clock.instant();
        if (Duration.between(sweptAt, now).abs().compareTo(SWEEP_INTERVAL) >= 0) {
            sweptAt = now;
            Instant oldest = now.minus(FORGET_AFTER);
            Stream.of(created, draining, ending, gone)
                    .forEach(writes ->
                            writes.values().removeIf(write -> write.at().isBefore(oldest)));
        }
    }

    private static boolean isMarked(Pod pod) {
        return ObjectMetadata.annotations(pod).containsKey(Annotations.DRAINING_SINCE);
    }

    private Pod asEnding(Pod pod) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return pod;
        }
        return new PodBuilder(pod)
                .editMetadata()
                .withDeletionTimestamp(clock.instant().toString())
                .endMetadata()
                .build();
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    private final class Forgetting implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            created.remove(uid(pod));
        }

        @Override
        public void onUpdate(Pod before, Pod pod) {
            Stream.of(before, pod).map(PodView::uid).forEach(created::remove);
            if (isMarked(pod)) {
                draining.remove(uid(pod));
            }
            if (pod.getMetadata().getDeletionTimestamp() != null) {
                ending.remove(uid(pod));
            }
        }

        @Override
        public void onDelete(Pod pod, boolean finalStateUnknown) {
            gone.put(uid(pod), new Write(pod, clock.instant()));
            created.remove(uid(pod));
            draining.remove(uid(pod));
            ending.remove(uid(pod));
        }
    }
}
