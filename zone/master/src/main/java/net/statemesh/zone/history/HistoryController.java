// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.history;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.Informers;
import net.statemesh.api.Labels;
import net.statemesh.api.history.HistoryEntry;
import net.statemesh.api.run.Run;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.WorkloadCache;
import net.statemesh.zone.cache.WorkloadKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.history.Happening;
import net.statemesh.zone.plan.history.Subject;
import net.statemesh.zone.plan.workload.Workload;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the zone's Events, except routine ones, into the longer-lived History of each application, workload, node or
 * project. A pod's Events go to its owner, and those of other kinds are not kept. A new leader replays every existing
 * Event, so none is lost in a failover. Copying is idempotent.
 */
public final class HistoryController implements AutoCloseable {
    /** The delay for batching Events. */
    static final Duration BATCH_DELAY = Duration.ofSeconds(1);

    private static final int WORKERS = 1;
    /** The first digit of the status code. */
    private static final int CLIENT_ERROR = 4;

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Logger LOG = LoggerFactory.getLogger(HistoryController.class);

    private final ZoneCache cache;
    private final @Nullable WorkloadCache workloads;
    private final Clock clock;
    private final Histories histories;
    private final SharedIndexInformer<Event> events;
    private final WorkQueue<Subject> queue = new WorkQueue<>();
    private final Map<Subject, Map<String, HistoryEntry>> waiting = new ConcurrentHashMap<>();
    private final Workers<Subject> workers;
    private final Daemon pruning;

    public HistoryController(KubernetesClient client, ZoneCache cache, Clock clock) {
        this(client, cache, null, clock);
    }

    /**
     * Starts the controller. The cache must be synced.
     *
     * @param workloads null unless the master runs workloads, which then get Histories too
     */
    public HistoryController(KubernetesClient client, ZoneCache cache, @Nullable WorkloadCache workloads, Clock clock) {
        this.workloads = workloads;
        this.cache = cache;
        this.clock = clock;
        this.histories = new Histories(client);
        this.events = Informers.paged(Informers.listClient(client).v1().events().inAnyNamespace());
        // After an Event is handled, only its version is needed.
        events.itemStore(new ReducedStateItemStore<>(
                ReducedStateItemStore.NAME_KEY_STATE,
                Event.class,
                client.getKubernetesSerialization(),
                "metadata.resourceVersion"));
        events.exceptionHandler((started, problem) -> {
            LOG.warn("watching events failed, will be tried again: {}", problem.toString());
            return true;
        });
        events.addEventHandler(ChangeHandler.of(this::happened, gone -> {}));
        this.workers = Workers.start("history", WORKERS, queue, this::write);
        events.start();
        this.pruning = Daemon.start(
                "history-pruning",
                Set.of(KubernetesClientException.class),
                new HistoryPruning(histories, this::exists, clock)::run);
    }

    @Override
    public void close() {
        pruning.close();
        events.stop();
        workers.close();
    }

    private void happened(Event event) {
        Happening.of(event, clock.instant())
                .ifPresent(entry -> workload(event)
                        .or(() -> Subject.of(event, pod -> application(event, pod)))
                        .ifPresent(subject -> {
                            waiting.compute(subject, (key, entries) -> {
                                Map<String, HistoryEntry> more = entries == null ? new HashMap<>() : entries;
                                more.put(event.getMetadata().getUid(), entry);
                                return more;
                            });
                            queue.addAfter(subject, BATCH_DELAY);
                        }));
    }

    /** Attributes an Event of a pod, ReplicaSet or Job to its top-level workload. */
    private Optional<Subject> workload(Event event) {
        WorkloadCache known = workloads;
        ObjectReference about = event.getInvolvedObject();
        if (known == null || about.getName() == null) {
            return Optional.empty();
        }
        return Workload.ofKind(String.valueOf(about.getKind()))
                .map(kind -> new WorkloadKey(kind, event.getMetadata().getNamespace(), about.getName()))
                .flatMap(key ->
                        key.kind() == Workload.POD ? known.find(key).flatMap(WorkloadKey::above) : Optional.of(key))
                .map(known::topOf)
                .map(top -> new Subject(top.namespace(), top.kind().kind(), top.name()));
    }

    private Optional<String> application(Event event, String pod) {
        return Optional.ofNullable(cache.pods()
                        .getIndexer()
                        .getByKey(new ObjectKey(event.getMetadata().getNamespace(), pod).toString()))
                .filter(found -> !Run.isPodOfOne(found))
                .map(Pod::getMetadata)
                .map(metadata -> metadata.getLabels() == null
                        ? null
                        : metadata.getLabels().get(Labels.APPLICATION));
    }

    private void write(Subject subject) {
        Map<String, HistoryEntry> happened = waiting.remove(subject);
        if (happened == null) {
            return;
        }
        try {
            histories.add(subject, happened.values(), clock.instant());
        } catch (KubernetesClientException e) {
            if (isPermanent(subject, e.getCode())) {
                LOG.debug("history of {} is not written: {}", subject, e.getMessage());
                return;
            }
            waiting.merge(subject, happened, HistoryController::together);
            throw e;
        }
    }

    private static Map<String, HistoryEntry> together(
            Map<String, HistoryEntry> newer, Map<String, HistoryEntry> older) {
        Map<String, HistoryEntry> all = new HashMap<>(older);
        all.putAll(newer);
        return all;
    }

    /** Returns whether a retry is useless, for example in a terminating namespace. */
    private boolean isPermanent(Subject subject, int code) {
        boolean onlyHistoryIsGone =
                code == NOT_FOUND && cache.namespaces().getIndexer().getByKey(subject.namespace()) != null;
        return code / 100 == CLIENT_ERROR && code != CONFLICT && code != TOO_MANY_REQUESTS && !onlyHistoryIsGone;
    }

    private boolean exists(Subject subject) {
        return switch (subject.kind()) {
            case Subject.APPLICATION ->
                cache.applications()
                                .getIndexer()
                                .getByKey(new ObjectKey(subject.namespace(), subject.name()).toString())
                        != null;
            case Subject.NODE -> cache.nodes().getIndexer().getByKey(subject.name()) != null;
            case Subject.PROJECT -> cache.projects().getIndexer().getByKey(subject.name()) != null;
            default ->
                Workload.ofKind(subject.kind())
                        .flatMap(kind -> Optional.ofNullable(workloads)
                                // Until the cache is synced, any workload may exist.
                                .filter(known -> !known.start().isDone()
                                        || known.find(new WorkloadKey(kind, subject.namespace(), subject.name()))
                                                .isPresent()))
                        .isPresent();
        };
    }
}
