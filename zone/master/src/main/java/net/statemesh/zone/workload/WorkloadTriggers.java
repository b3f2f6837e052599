// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import net.statemesh.api.application.Application;
import net.statemesh.api.project.Project;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.WorkloadCache;
import net.statemesh.zone.cache.WorkloadKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Workload;
import net.statemesh.zone.plan.workload.job.JobCleanup;
import net.statemesh.zone.queue.WorkQueue;

/** Queues the workloads that a change affects. */
public final class WorkloadTriggers {
    private static final List<Workload> WITH_PODS = List.of(
            Workload.REPLICA_SET,
            Workload.REPLICATION_CONTROLLER,
            Workload.STATEFUL_SET,
            Workload.DAEMON_SET,
            Workload.JOB);

    private final ZoneCache zone;
    private final WorkloadCache cache;
    private final WorkQueue<WorkloadKey> queue = new WorkQueue<>();

    public WorkloadTriggers(ZoneCache zone, WorkloadCache cache) {
        this.zone = zone;
        this.cache = cache;
    }

    /** Queues the owners of the node's pods, and all DaemonSets. */
    public void nodeChanged(String node) {
        zone.podsOnNode(node).forEach(this::podChanged);
        nodesChanged();
    }

    public void nodesChanged() {
        addAll(Workload.DAEMON_SET, "");
    }

    public void addAfter(WorkloadKey key, Duration delay) {
        queue.addAfter(key, delay);
    }

    private void add(WorkloadKey key) {
        queue.add(key);
    }

    WorkQueue<WorkloadKey> queue() {
        return queue;
    }

    /** Registers the event handlers, which also queues all existing workloads. */
    void register() {
        for (Workload kind : Workload.values()) {
            if (kind != Workload.POD) {
                follow(kind.type(), object -> changed(kind, object));
            }
        }
        follow(Pod.class, this::podChanged);
        follow(
                ControllerRevision.class,
                revision -> addOwnerOrAdopters(revision, List.of(Workload.STATEFUL_SET, Workload.DAEMON_SET)));
        follow(
                Application.class,
                application -> addAll(Workload.BUDGET, application.getMetadata().getNamespace()));
        follow(Project.class, project -> addAll(Workload.DAEMON_SET, Metadata.name(project)));
        zone.nodes()
                .addEventHandler(ChangeHandler.comparing(
                        (before, node) -> {
                            if (before == null
                                    || !Metadata.labels(before).equals(Metadata.labels(node))
                                    || !Objects.equals(before.getSpec(), node.getSpec())) {
                                nodesChanged();
                            }
                        },
                        _ -> nodesChanged()));
    }

    /** Also reports the previous version if the object was replaced or changed its controller. */
    private <T extends HasMetadata> void follow(Class<T> kind, Consumer<T> changed) {
        cache.of(kind)
                .informer()
                .addEventHandler(ChangeHandler.comparing(
                        (before, object) -> {
                            if (before != null
                                    && !(Metadata.uid(before).equals(Metadata.uid(object))
                                            && Metadata.controllerUid(before).equals(Metadata.controllerUid(object)))) {
                                changed.accept(before);
                            }
                            changed.accept(object);
                        },
                        changed));
    }

    private void changed(Workload kind, HasMetadata object) {
        String namespace = object.getMetadata().getNamespace();
        add(WorkloadKey.of(kind, object));
        addOwnerOrAdopters(object, kind == Workload.REPLICA_SET ? List.of(Workload.DEPLOYMENT) : List.of());
        if (kind == Workload.JOB) {
            cache.controlledBy(Pod.class, namespace, Metadata.uid(object)).forEach(this::addIfLeftBehind);
        } else if (kind != Workload.BUDGET) {
            addAll(Workload.BUDGET, namespace);
        }
    }

    private void podChanged(Pod pod) {
        addOwnerOrAdopters(pod, WITH_PODS);
        if (Metadata.isDeleting(pod)
                || Pods.isFinished(pod)
                || cache.find(WorkloadKey.of(Workload.POD, pod)).isEmpty()) {
            // A Deployment with the Recreate strategy waits for its last old pod.
            WorkloadKey.above(pod).map(cache::topOf).ifPresent(this::add);
        }
        addIfLeftBehind(pod);
        addAll(Workload.BUDGET, pod.getMetadata().getNamespace());
    }

    private void addIfLeftBehind(Pod pod) {
        if (JobCleanup.isTracked(pod) && cache.controllerOf(pod, Job.class).isEmpty()) {
            add(WorkloadKey.of(Workload.POD, pod));
        }
    }

    /** Queues the object's controller or, for an orphan, the kinds that may adopt it. */
    private void addOwnerOrAdopters(HasMetadata object, List<Workload> adopters) {
        WorkloadKey.above(object).ifPresent(this::add);
        if (Metadata.controller(object).isEmpty()) {
            adopters.forEach(kind -> addAll(kind, object.getMetadata().getNamespace()));
        }
    }

    /** An empty namespace means all namespaces. */
    private void addAll(Workload kind, String namespace) {
        cache.all(kind.type(), namespace).forEach(object -> add(WorkloadKey.of(kind, object)));
    }
}
