// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.project.Suspension;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.cache.ZoneDependents;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/** Reconciles the default backups of each project. The volume controller and the databases' agents make them. */
public final class BackupController implements AutoCloseable {
    private static final int WORKERS = 4;

    /** Secrets, claims and volumes are not watched, so they are read again after this time. */
    private static final Duration RESYNC = Duration.ofMinutes(1);

    /** A deploy writes an application when those that it depends on are ready. It gets its quota before the object server does. */
    private static final Duration STACK_DELAY = Duration.ofSeconds(15);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final EventRecorder events;
    private final WorkQueue<String> queue = new WorkQueue<>();

    /** By project, the problems that have an Event already. */
    private final Map<String, Set<String>> reported = new ConcurrentHashMap<>();

    private final Workers<String> workers;

    public BackupController(KubernetesClient client, ZoneCache cache, EventRecorder events) {
        this.client = client;
        this.cache = cache;
        this.events = events;
        follow(
                cache.applications(),
                STACK_DELAY,
                application ->
                        BackupRequest.of(application).map(BackupRequest::claim).toList());
        follow(
                cache.databases(),
                Duration.ZERO,
                database -> database.getSpec().restore() != null
                                || database.getSpec().engine() == DatabaseEngine.REDIS
                        ? List.of(
                                database.getMetadata().getUid(),
                                database.getMetadata().getGeneration(),
                                BackupRequest.of(database).count())
                        : List.of());
        follow(
                cache.buckets(),
                Duration.ZERO,
                bucket -> ObjectMetadata.labels(bucket).containsKey(Labels.VOLUME_BACKUPS)
                        ? List.of(
                                bucket.state().phase(),
                                bucket.state().observedGeneration(),
                                String.valueOf(bucket.state().reason()))
                        : List.of());
        workers = Workers.start("backup", WORKERS, queue, this::reconcile);
    }

    /** Starts a pass whenever the facts of an object change. One that is of no concern has none. */
    private <T extends HasMetadata> void follow(
            SharedIndexInformer<T> informer, Duration delay, Function<T, List<?>> facts) {
        informer.addEventHandler(ChangeHandler.<T>comparing(
                (before, after) -> {
                    if (!facts.apply(after).equals(before == null ? List.of() : facts.apply(before))) {
                        queue.addAfter(after.getMetadata().getNamespace(), delay);
                    }
                },
                _ -> {}));
    }

    private void reconcile(String project) {
        List<Database> databases = in(cache.databases(), project);
        List<Database> restoring =
                databases.stream().filter(SettingsInheritance::appliesTo).toList();
        List<BackupRequest> requests = Stream.concat(
                        databases.stream().flatMap(BackupRequest::of),
                        in(cache.applications(), project).stream().flatMap(BackupRequest::of))
                .toList();
        if (requests.isEmpty() && restoring.isEmpty()) {
            reported.remove(project);
            return;
        }
        queue.addAfter(project, RESYNC);
        if (!new ZoneDependents(client, cache, project).isProjectActive()
                || Suspension.of(cache.projects().getIndexer().getByKey(project))
                        .isPresent()) {
            return;
        }
        restoring.forEach(new SettingsInheritance(client, project, databases)::apply);
        VolumeSchedules schedules = new VolumeSchedules(client, project, in(cache.buckets(), project));
        Set<String> known = reported.getOrDefault(project, Set.of());
        Set<String> problems = new HashSet<>();
        for (BackupRequest request : requests) {
            schedules
                    .apply(request)
                    .map(("The volume " + request.claim() + " has no backups. ")::concat)
                    .ifPresent(problem -> {
                        if (problems.add(problem) && !known.contains(problem)) {
                            events.record(request.owner(), EventRecorder.WARNING, Reason.BACKUP_FAILED, problem);
                        }
                    });
        }
        reported.put(project, problems);
    }

    private static <T extends HasMetadata> List<T> in(SharedIndexInformer<T> informer, String project) {
        return ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, project);
    }

    @Override
    public void close() {
        workers.close();
    }
}
