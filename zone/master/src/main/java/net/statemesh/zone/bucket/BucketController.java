// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Absent;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ManagedBuckets;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.Suspension;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.cache.ZoneDependents;
import net.statemesh.zone.deleted.Retention;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.install.ServicePermissions;
import net.statemesh.zone.managed.AdminClient;
import net.statemesh.zone.plan.bucket.Obstacle;
import net.statemesh.zone.plan.bucket.ServerReport;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles the buckets of each project together, because they share one object server. A new bucket gets a finalizer
 * and a permanent backend: that server or an external S3 cluster. {@code writer.hold} and {@code release} add and
 * remove the finalizer.
 */
public final class BucketController implements AutoCloseable {
    /** A server that does not respond holds a worker for seconds. */
    private static final int WORKERS = 16;

    /** Secrets, claims and images are not watched, so they are read again after this time. */
    private static final Duration RESYNC = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Supplier<ZoneSettings> settings;
    private final ServiceImages images;
    private final EventRecorder events;
    private final Retention retention;
    private final AdminClient<ServerReport> servers = new AdminClient<>(ObjectServerNames.PORT, ServerReport.class);
    private final WorkQueue<String> queue = new WorkQueue<>();
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private final Map<String, ProjectState> projects = new ConcurrentHashMap<>();
    private final Parts parts = new Parts();

    /** What this leader remembers of a project between passes. */
    private final class ProjectState {
        private final String project;
        private final BucketWriter writer = new BucketWriter(client, events, retention, new BucketHolds());
        private final ZoneBuckets inZone;
        private boolean hasPermissions;
        private long resyncNanos = System.nanoTime();

        ProjectState(String project) {
            this.project = project;
            Runnable wake = () -> enqueue(project);
            this.inZone = new ZoneBuckets(
                    writer,
                    new ServerWorkload(client, cache, project),
                    servers,
                    () -> images.find(ServiceImages.OBJECTS, wake));
        }

        void grantPermissions() {
            if (!hasPermissions) {
                ServicePermissions.grant(client, project);
                hasPermissions = true;
            }
        }
    }

    public BucketController(
            KubernetesClient client,
            ZoneCache cache,
            Supplier<ZoneSettings> settings,
            ServiceImages images,
            EventRecorder events,
            Retention retention) {
        this.client = client;
        this.cache = cache;
        this.settings = settings;
        this.images = images;
        this.events = events;
        this.retention = retention;
        retention.onChange(StoreKind.BUCKET, key -> enqueue(key.namespace()));
        cache.buckets().addEventHandler(ChangeHandler.comparing(this::bucketChanged, this::enqueueProjectOf));
        cache.applications().addEventHandler(ChangeHandler.of(this::partChanged, this::partChanged));
        cache.services().addEventHandler(ChangeHandler.of(this::partChanged, this::partChanged));
        cache.pods().addEventHandler(ChangeHandler.of(this::partChanged, this::partChanged));
        cache.projects().addEventHandler(ChangeHandler.comparing(this::projectChanged, _ -> {}));
        parts.keep(servers);
        parts.keep(Workers.start("bucket", WORKERS, queue, this::work));
    }

    /**
     * The controller's own status writes cause no pass. Otherwise a bucket in use would be reconciled without a pause.
     */
    private void bucketChanged(@Nullable Bucket before, Bucket bucket) {
        if (before == null
                || !before.getMetadata().getUid().equals(bucket.getMetadata().getUid())
                || !before.getSpec().equals(bucket.getSpec())
                || before.isMarkedForDeletion() != bucket.isMarkedForDeletion()
                || !Objects.equals(before.refreshRequest(), bucket.refreshRequest())) {
            enqueueProjectOf(bucket);
        }
    }

    private void projectChanged(@Nullable Project before, Project project) {
        if (!Suspension.of(before).equals(Suspension.of(project))) {
            enqueue(project.getMetadata().getName());
        }
    }

    private void partChanged(HasMetadata part) {
        ObjectMeta metadata = part.getMetadata();
        if (ObjectServerNames.NAME.equals(
                Absent.map(metadata.getLabels()).getOrDefault(Labels.APPLICATION, metadata.getName()))) {
            enqueueProjectOf(part);
        }
    }

    private void enqueueProjectOf(HasMetadata object) {
        enqueue(object.getMetadata().getNamespace());
    }

    private void enqueue(String project) {
        changed.add(project);
        queue.add(project);
    }

    private void work(String project) throws InterruptedException {
        ProjectState state = projects.computeIfAbsent(project, ProjectState::new);
        boolean isDue = changed.remove(project) || System.nanoTime() - state.resyncNanos >= 0;
        if (!isDue && state.inZone.isUnchanged()) {
            queue.addAfter(project, ZoneBuckets.POLL);
            return;
        }
        try {
            Optional<Duration> next = reconcile(state);
            state.resyncNanos = System.nanoTime() + RESYNC.toNanos();
            next.ifPresentOrElse(pause -> queue.addAfter(project, pause), () -> projects.remove(project));
        } catch (RuntimeException e) {
            changed.add(project);
            // The binding may have been deleted.
            state.hasPermissions &= !(e instanceof KubernetesClientException refused && refused.getCode() == 403);
            throw e;
        }
    }

    /** Returns the time until the next pass, or nothing for a project without buckets. */
    private Optional<Duration> reconcile(ProjectState state) throws InterruptedException {
        List<Bucket> all =
                ConsistentIndex.read(cache.buckets().getIndexer(), Cache.NAMESPACE_INDEX, state.project).stream()
                        .filter(bucket -> !bucket.isMarkedForDeletion() || bucket.hasFinalizer(Bucket.FINALIZER))
                        .filter(bucket -> !retention.isBeingRestored(bucket))
                        .sorted(Comparator.comparing(Bucket::name))
                        .toList();
        BucketWriter writer = state.writer;
        writer.holds().clear();
        ZoneDependents project = new ZoneDependents(client, cache, state.project);
        if (!project.isProjectActive()) {
            all.forEach(bucket -> abandon(writer, bucket));
            return all.isEmpty() ? Optional.empty() : Optional.of(ZoneBuckets.POLL);
        }
        if (Suspension.of(cache.projects().getIndexer().getByKey(state.project)).isPresent()) {
            // The object server stops like any other pod. Nothing is created or erased.
            boolean isClosed = new ExternalBuckets(writer).suspend(having(all, BucketStatus.Backend.EXTERNAL));
            all.stream()
                    .filter(bucket -> bucket.state().backend() != BucketStatus.Backend.EXTERNAL)
                    .forEach(bucket -> writer.block(bucket, Obstacle.SUSPENDED));
            changed.add(state.project);
            return all.isEmpty() ? Optional.empty() : Optional.of(isClosed ? RESYNC : ZoneBuckets.POLL);
        }
        List<DeletedBucket> deleted =
                retention.buckets(state.project).stream().map(DeletedBucket::of).toList();
        List<DeletedBucket> erasing =
                deleted.stream().filter(DeletedBucket::isErasing).toList();
        List<Bucket> admitted = admit(writer, all, deleted.size());
        if (!admitted.isEmpty() || !erasing.isEmpty()) {
            state.grantPermissions();
        }
        Dependents dependents = project.read();
        List<Bucket> served = admitted.stream()
                .map(ManagedBuckets::confined)
                .map(bucket -> writer.holds().apply(client, bucket, dependents))
                .toList();
        List<Bucket> inZone = having(served, BucketStatus.Backend.ZONE);
        List<Bucket> external = having(served, BucketStatus.Backend.EXTERNAL);
        Duration next = RESYNC;
        if (inZone.isEmpty() && erasing.stream().noneMatch(bucket -> bucket.isOn(BucketStatus.Backend.ZONE))) {
            state.inZone.remove(state::grantPermissions);
        } else {
            next = state.inZone.reconcile(
                    inZone,
                    deleted.stream()
                            .filter(bucket -> bucket.isOn(BucketStatus.Backend.ZONE))
                            .toList(),
                    settings.get());
        }
        ExternalBuckets cluster = new ExternalBuckets(writer);
        boolean isSettled = external.isEmpty() || cluster.reconcile(state.project, external);
        for (DeletedBucket bucket : erasing) {
            isSettled &= !bucket.isOn(BucketStatus.Backend.EXTERNAL) || cluster.erase(bucket);
        }
        if (!isSettled) {
            changed.add(state.project);
            next = Collections.min(List.of(next, ZoneBuckets.POLL));
        }
        if (!writer.holds().isEmpty()) {
            changed.add(state.project);
            next = Collections.min(List.of(next, ZoneDependents.POLL));
        }
        return all.isEmpty() && erasing.isEmpty() ? Optional.empty() : Optional.of(next);
    }

    /** Nothing is erased with a project: its volume stays restorable, and an external bucket keeps its objects. */
    private static void abandon(BucketWriter writer, Bucket bucket) {
        if (!bucket.isMarkedForDeletion()) {
            writer.block(bucket, Obstacle.NO_PROJECT);
        } else if (bucket.state().backend() == BucketStatus.Backend.EXTERNAL) {
            new ExternalBuckets(writer).abandon(bucket);
        } else {
            writer.release(bucket);
        }
    }

    /** Gives each new bucket a backend, or a status that says why it gets none. */
    private List<Bucket> admit(BucketWriter writer, List<Bucket> all, int deleted) {
        List<Bucket> admitted = new ArrayList<>();
        all.stream()
                .filter(bucket -> bucket.state().backend() != null)
                .map(writer::hold)
                .forEach(admitted::add);
        for (Bucket bucket : having(all, null)) {
            if (bucket.isMarkedForDeletion()) {
                writer.release(bucket);
            } else if (!Bucket.isValidName(bucket.name())) {
                writer.block(bucket, new Obstacle(Reason.INVALID, "The name must have " + Bucket.NAME_RULE + "."));
            } else if (admitted.size() >= Bucket.MAX_PER_PROJECT) {
                writer.block(
                        bucket,
                        new Obstacle(
                                Reason.QUOTA_EXCEEDED, "A project can have " + Bucket.MAX_PER_PROJECT + " buckets."));
            } else if (deleted >= Bucket.MAX_DELETED_PER_PROJECT) {
                writer.block(
                        bucket,
                        new Obstacle(
                                Reason.QUOTA_EXCEEDED,
                                "The project has " + deleted
                                        + " deleted buckets. Erase some with: statemesh deleted purge NAME"));
            } else {
                boolean isExternal = ExternalSettings.secret(client).isPresent();
                admitted.add(
                        writer.admit(bucket, isExternal ? BucketStatus.Backend.EXTERNAL : BucketStatus.Backend.ZONE));
            }
        }
        admitted.sort(Comparator.comparing(Bucket::name));
        return admitted;
    }

    private static List<Bucket> having(List<Bucket> buckets, BucketStatus.@Nullable Backend backend) {
        return buckets.stream()
                .filter(bucket -> bucket.state().backend() == backend)
                .toList();
    }

    @Override
    public void close() {
        parts.close();
    }
}
