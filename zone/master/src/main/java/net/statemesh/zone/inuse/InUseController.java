// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.inuse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Informers;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.Database;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependent.Kind;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.dependents.InUse;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.WorkloadCache;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.cache.ZoneDependents;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link InUse} label and annotation of each project's namespace up to date. It reads only caches. */
public final class InUseController implements AutoCloseable {
    private static final int WORKERS = 2;
    private static final Logger LOG = LoggerFactory.getLogger(InUseController.class);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Map<Kind, SharedIndexInformer<? extends HasMetadata>> informers = new EnumMap<>(Kind.class);
    private final WorkQueue<String> projects = new WorkQueue<>();
    private final Parts parts = new Parts();
    private volatile boolean isSynced;

    /** Starts the controller. The zone's cache must be synced. */
    public InUseController(KubernetesClient client, WorkloadCache workloads) {
        this.client = client;
        this.cache = workloads.zone();
        SharedIndexInformer<Volume> volumes = parts.keep(Informers.lean(
                Informers.listClient(client).resources(Volume.class).inAnyNamespace()));
        volumes.exceptionHandler((_, problem) -> {
            LOG.warn("watching volumes failed and will be retried: {}", problem.toString());
            return true;
        });
        follow(Kind.VOLUME, volumes, InUseController::stateOf);
        follow(Kind.POD, cache.pods(), StatusConditions::isFinished);
        follow(Kind.APPLICATION, cache.applications(), _ -> "");
        follow(Kind.VIRTUAL_MACHINE, cache.machines(), _ -> "");
        follow(Kind.BUCKET, cache.buckets(), Bucket::state);
        follow(Kind.DATABASE, cache.databases(), Database::state);
        follow(Kind.FILE_SYSTEM, cache.fileSystems(), InUseController::lacksData);
        // On an existing cluster, the master may not list these, and knows them only from their pods.
        if (cache.runsWorkloads()) {
            follow(Kind.DEPLOYMENT, workloads.of(Deployment.class).informer(), _ -> "");
            follow(Kind.STATEFUL_SET, workloads.of(StatefulSet.class).informer(), _ -> "");
            follow(Kind.DAEMON_SET, workloads.of(DaemonSet.class).informer(), _ -> "");
            follow(Kind.CRON_JOB, workloads.of(CronJob.class).informer(), _ -> "");
            follow(
                    Kind.PERSISTENT_VOLUME_CLAIM,
                    workloads.of(PersistentVolumeClaim.class).informer(),
                    _ -> "");
        }
        cache.namespaces().addEventHandler(ChangeHandler.of(this::projectChanged, _ -> {}));
        cache.projects().addEventHandler(ChangeHandler.of(this::projectChanged, this::projectChanged));
        var _ = CompletableFuture.allOf(
                        volumes.start().toCompletableFuture(),
                        cache.runsWorkloads() ? workloads.start() : CompletableFuture.completedFuture(null))
                .thenRun(() -> {
                    isSynced = true;
                    cache.namespaces().getStore().list().forEach(this::projectChanged);
                });
        parts.keep(Workers.start("in-use", WORKERS, projects, this::reconcile));
    }

    @Override
    public void close() {
        parts.close();
    }

    /** @param state what matters about an object, apart from its spec, its owners and its deletion */
    private <T extends HasMetadata> void follow(Kind kind, SharedIndexInformer<T> informer, Function<T, Object> state) {
        Function<T, Object> version = object -> Arrays.asList(
                object.getMetadata().getUid(),
                object.getMetadata().getGeneration(),
                object.getMetadata().getOwnerReferences(),
                object.isMarkedForDeletion(),
                state.apply(object));
        informers.put(kind, informer);
        informer.addEventHandler(ChangeHandler.comparing(
                (before, after) -> {
                    if (before == null || !version.apply(before).equals(version.apply(after))) {
                        changed(after);
                    }
                },
                this::changed));
    }

    private void changed(HasMetadata object) {
        if (isSynced && (!(object instanceof Pod) || InUse.concerns(tree(object)))) {
            projects.add(object.getMetadata().getNamespace());
        }
    }

    private void projectChanged(HasMetadata projectOrNamespace) {
        projects.add(projectOrNamespace.getMetadata().getName());
    }

    /** An incomplete cache would lift the protection of stores. */
    private void reconcile(String project) {
        Namespace namespace = cache.namespaces().getIndexer().getByKey(project);
        if (namespace == null || namespace.isMarkedForDeletion() || !isSynced) {
            return;
        }
        String wanted = new ZoneDependents(client, cache, project).isProjectActive()
                ? InUse.describe(new Dependents(kind -> trees(kind, project)), withoutData(project))
                : "";
        boolean isLabelled = ObjectMetadata.labels(namespace).containsKey(InUse.KEY);
        String present = ObjectMetadata.annotations(namespace).getOrDefault(InUse.KEY, "");
        if (!wanted.equals(present) || isLabelled == wanted.isEmpty()) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/metadata/labels").put(InUse.KEY, wanted.isEmpty() ? null : "true");
            patch.withObject("/metadata/annotations").put(InUse.KEY, wanted.isEmpty() ? null : wanted);
            client.resource(namespace).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        }
    }

    private List<JsonNode> trees(Kind kind, String project) {
        return objects(kind, project)
                .map(this::tree)
                .filter(object -> kind != Kind.POD || InUse.concerns(object))
                .toList();
    }

    private Stream<HasMetadata> objects(Kind kind, String project) {
        return Stream.ofNullable(informers.get(kind))
                .flatMap(informer ->
                        ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, project).stream());
    }

    private JsonNode tree(HasMetadata object) {
        return client.getKubernetesSerialization().convertValue(object, JsonNode.class);
    }

    private Set<Dependent> withoutData(String project) {
        return Stream.of(Kind.BUCKET, Kind.DATABASE, Kind.FILE_SYSTEM, Kind.VOLUME)
                .flatMap(kind -> objects(kind, project)
                        .filter(InUseController::lacksData)
                        .map(store -> store instanceof Volume volume
                                ? new Dependent(
                                        Kind.PERSISTENT_VOLUME_CLAIM,
                                        volume.getStatus().claim())
                                : new Dependent(kind, store.getMetadata().getName())))
                .collect(Collectors.toSet());
    }

    /** Whether a store never worked or has lost its data. Its replacement needs its name. */
    private static boolean lacksData(HasMetadata store) {
        return switch (store) {
            case Bucket bucket -> !bucket.state().wasProvisioned();
            case Database database ->
                !database.state().hasBeenReady()
                        || Reason.DATABASE_VOLUME_MISSING.equals(
                                database.state().reason());
            case FileSystem files ->
                files.getStatus() == null || !files.getStatus().hasBeenReady();
            case Volume volume ->
                volume.getStatus() != null && volume.getStatus().phase() == VolumeStatus.Phase.PENDING;
            default -> false;
        };
    }

    /** The rest of a volume's status changes all the time. */
    private static Object stateOf(Volume volume) {
        VolumeStatus status = volume.getStatus();
        return status == null ? "" : Arrays.asList(lacksData(volume), status.claim(), status.deletedAt());
    }
}
