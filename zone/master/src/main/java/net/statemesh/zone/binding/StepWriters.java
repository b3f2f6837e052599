// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.binding;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import net.statemesh.api.node.TrustTier;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.scheduler.Decision;
import net.statemesh.zone.scheduler.PlacedPod;
import net.statemesh.zone.scheduler.PodRequest;
import net.statemesh.zone.scheduler.PodTrust;
import net.statemesh.zone.scheduler.Preemption;
import net.statemesh.zone.scheduler.Step;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Writes scheduling steps on a bounded number of virtual threads. A slow API server therefore blocks the scheduler. */
final class StepWriters {
    static final int MAX_WRITES = 64;

    private static final Set<Integer> CONFLICT_CODES = Set.of(404, 409);
    private static final Logger LOG = LoggerFactory.getLogger(StepWriters.class);

    private final ZoneCache cache;
    private final Bindings bindings;
    private final Consumer<PodRequest> notBound;
    private final Consumer<PodRequest> notReported;
    private final Consumer<String> notEvicted;
    private final Semaphore permits = new Semaphore(MAX_WRITES);
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    /**
     * Creates the writers with their failure callbacks.
     *
     * @param notReported receives a pending pod whose condition could not be written
     * @param notEvicted receives the UID of a victim that could not be deleted
     */
    StepWriters(
            ZoneCache cache,
            Bindings bindings,
            Consumer<PodRequest> notBound,
            Consumer<PodRequest> notReported,
            Consumer<String> notEvicted) {
        this.cache = cache;
        this.bindings = bindings;
        this.notBound = notBound;
        this.notReported = notReported;
        this.notEvicted = notEvicted;
    }

    void perform(Step step) throws InterruptedException {
        switch (step) {
            case Step.Bind bind -> {
                for (Step.Choice choice : bind.choices()) {
                    inBackground(() -> bind(choice.pod(), choice.decision()));
                }
            }
            case Step.Wait wait -> {
                for (PodRequest pod : wait.pods()) {
                    inBackground(() -> reportUnschedulable(pod, wait));
                }
                Preemption plan = wait.decision().preemption().orElse(null);
                if (plan != null) {
                    for (PlacedPod victim : plan.victims()) {
                        inBackground(() -> evict(victim, wait.pods().getFirst(), plan.node()));
                    }
                }
            }
        }
    }

    /** Checks the cached UID first, because older API servers bind any pod with that name. */
    private void bind(PodRequest pod, Decision decision) {
        String node = decision.node().orElseThrow();
        Pod seen = current(pod.key(), pod.uid());
        if (seen == null || !isTrusted(node, seen)) {
            notBound.accept(pod);
            return;
        }
        try {
            bindings.bind(pod, node, decision);
            LOG.info("bound pod={} node={}", pod.key(), node);
            bindings.bound(seen, decision);
        } catch (RuntimeException e) {
            LOG.atLevel(isConflict(e) ? Level.DEBUG : Level.WARN)
                    .log("pod={} was not bound to node={}, will be tried again: {}", pod.key(), node, e.toString());
            notBound.accept(pod);
        }
    }

    /** The tier of the node or the project may have changed since the decision. */
    private boolean isTrusted(String name, Pod pod) {
        Node node = cache.nodes().getIndexer().getByKey(name);
        return node != null && TrustTier.of(node).isAtLeast(PodTrust.required(pod, cache.projectTrust(pod)));
    }

    private void reportUnschedulable(PodRequest pod, Step.Wait wait) {
        Pod seen = current(pod.key(), pod.uid());
        if (seen == null) {
            return;
        }
        LOG.info("unschedulable pod={} {}", pod.key(), wait.message());
        try {
            bindings.unschedulable(seen, wait);
        } catch (RuntimeException e) {
            LOG.warn("pod={} could not be marked unschedulable: {}", pod.key(), e.toString());
            notReported.accept(pod);
        }
    }

    private void evict(PlacedPod victim, PodRequest forPod, String node) {
        Pod seen = current(victim.key(), victim.uid());
        if (seen == null) {
            return;
        }
        try {
            var _ = bindings.evict(seen, forPod, node);
        } catch (RuntimeException e) {
            LOG.warn("pod={} could not be preempted for pod={}: {}", victim.key(), forPod.key(), e.toString());
            notEvicted.accept(victim.uid());
        }
    }

    private @Nullable Pod current(String key, String uid) {
        Pod seen = cache.pods().getIndexer().getByKey(key);
        return seen != null && Objects.equals(seen.getMetadata().getUid(), uid) ? seen : null;
    }

    private static boolean isConflict(RuntimeException e) {
        return e instanceof KubernetesClientException refused && CONFLICT_CODES.contains(refused.getCode());
    }

    private void inBackground(Runnable write) throws InterruptedException {
        permits.acquire();
        Thread thread = Thread.ofVirtual().name("scheduler-write").unstarted(() -> {
            try {
                write.run();
            } finally {
                threads.remove(Thread.currentThread());
                permits.release();
            }
        });
        threads.add(thread);
        thread.start();
    }

    /** Waits for each write in progress, and interrupts it after the grace period. */
    void close(Duration grace) throws InterruptedException {
        for (Thread thread : threads) {
            if (!thread.join(grace)) {
                thread.interrupt();
            }
        }
    }
}
