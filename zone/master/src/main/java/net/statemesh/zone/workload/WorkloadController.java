// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import net.statemesh.machine.Parts;
import net.statemesh.zone.application.Refusals;
import net.statemesh.zone.application.Replacements;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.WorkloadCache;
import net.statemesh.zone.cache.WorkloadKey;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.Write;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/**
 * Reconciles Kubernetes workloads. It starts once their caches are synced, without delaying other controllers. A plan
 * is applied only if the cache reflects this master's earlier writes for the workload ({@code isShown}) and those of
 * previous leaders ({@code isCaughtUp}).
 */
public final class WorkloadController implements AutoCloseable {
    private static final int WORKERS = 4;
    /** The polling interval for a lagging cache. */
    private static final Duration CACHE_POLL = Duration.ofMillis(50);

    private final KubernetesClient client;
    private final WorkloadCache cache;
    private final WorkQueue<WorkloadKey> queue;
    private final NodeNews nodes;
    private final Replacements replacements;
    private final PlanWriter writer;
    private final Clock clock;
    private final Refusals refusals = new Refusals(System::nanoTime);
    private final Parts parts = new Parts();
    private final Thread starter;

    public WorkloadController(
            KubernetesClient guarded,
            WorkloadCache cache,
            WorkloadTriggers triggers,
            NodeNews nodes,
            Replacements replacements,
            EventRecorder events,
            Clock clock) {
        // A failure causes a new plan. Client retries would resend the old one and block a worker for minutes.
        this.client = guarded.newClient(
                        new RequestConfigBuilder(guarded.getConfiguration().getRequestConfig())
                                .withRequestRetryBackoffLimit(0)
                                .build())
                .adapt(KubernetesClient.class);
        this.cache = cache;
        this.queue = triggers.queue();
        this.nodes = nodes;
        this.replacements = replacements;
        this.writer = new PlanWriter(client, cache, events);
        this.clock = clock;
        this.starter = Thread.ofVirtual().name("workloads").start(() -> start(triggers));
    }

    private void start(WorkloadTriggers triggers) {
        try {
            cache.start().get();
        } catch (InterruptedException | ExecutionException e) {
            return; // Watches retry forever, so this happens only when the term ends.
        }
        triggers.register();
        parts.keep(Workers.start("workload", WORKERS, queue, this::reconcile));
        parts.keep(new Autoscalers(client, cache, nodes, writer, clock));
    }

    @Override
    public void close() {
        starter.interrupt();
        boolean interrupted = Thread.interrupted();
        try {
            starter.join();
        } catch (InterruptedException e) {
            interrupted = true;
        }
        parts.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void reconcile(WorkloadKey key) {
        ObjectKey owner = key.asOwner();
        if (!writer.isShown(owner)) {
            queue.addAfter(key, CACHE_POLL);
            return;
        }
        boolean isCurrent =
                key.kind().reliesOn().stream().allMatch(kind -> cache.of(kind).isCaughtUp(key.namespace()));
        HasMetadata workload = cache.find(key).orElse(null);
        if (workload == null) {
            refusals.forget(owner);
            replacements.forget(owner);
            writer.forget(owner);
            return;
        }
        Optional<String> refused = refusals.current(owner, workload);
        WorkloadPlan plan = key.kind().plan(workload, nodes.scene(cache, owner, refused.orElse(""), clock.instant()));
        if (!isCurrent && !plan.isEmpty()) {
            // The watches may lack the previous leader's last writes.
            key.kind().reliesOn().forEach(kind -> cache.of(kind).catchUp(client, key.namespace()));
            queue.addAfter(key, CACHE_POLL);
            return;
        }
        plan.recheckAfter().ifPresent(after -> queue.addAfter(key, after));
        List<Write> writes = inTurn(key, workload, plan.writes(), refused.isPresent());
        String refusal = writer.perform(owner, workload, writes);
        if (!refusal.isEmpty()) {
            refusals.note(owner, workload, refusal);
            queue.add(key);
        } else if (refused.isPresent()) {
            queue.addAfter(key, refusals.pauseLeft(owner));
        } else if (writes.stream().anyMatch(write -> !(write instanceof Write.Tell))) {
            refusals.forget(owner);
        }
    }

    /** Omits the creations that must wait, after a rejection or for the rate limit on replacements. */
    private List<Write> inTurn(WorkloadKey key, HasMetadata workload, List<Write> planned, boolean isRefused) {
        List<Pod> wanted = planned.stream()
                .flatMap(write -> write instanceof Write.Create(Pod pod) ? Stream.of(pod) : Stream.empty())
                .toList();
        List<Pod> held = key.kind().movesItsPods()
                ? wanted.subList(
                        replacements.granted(
                                key.asOwner(),
                                workload,
                                cache.controlledBy(Pod.class, key.namespace(), Metadata.uid(workload)),
                                wanted),
                        wanted.size())
                : List.of();
        List<Write> allowed = new ArrayList<>();
        for (int i = 0; i < planned.size(); i++) {
            if (planned.get(i) instanceof Write.Create(HasMetadata object) && (isRefused || held.contains(object))) {
                i += i + 1 < planned.size() && planned.get(i + 1) instanceof Write.Tell ? 1 : 0;
            } else {
                allowed.add(planned.get(i));
            }
        }
        return allowed;
    }
}
