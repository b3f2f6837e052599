// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.Suspension;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/**
 * Pauses suspended projects. Routers watch its quota, and withdraw the project's routes. It has its own queue, so that
 * a suspension does not wait for other projects.
 */
public final class SuspensionController implements AutoCloseable {
    private static final int WORKERS = 2;
    private static final int CONCURRENT_DELETIONS = 16;

    /** Kubernetes enforces a quota only once it has a status. Until then, deleted pods are replaced. */
    private static final Duration REPLACEMENT_DELAY = Duration.ofMillis(250);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final EventRecorder events;
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final Workers<String> workers;

    /** Starts the controller. The cache must be synced. */
    public SuspensionController(KubernetesClient client, ZoneCache cache, EventRecorder events) {
        this.client = client;
        this.cache = cache;
        this.events = events;
        WorkQueue<String> queue = new WorkQueue<>();
        quotas = ProjectAccess.watch(
                client.resourceQuotas().inAnyNamespace().withField("metadata.name", Pause.SUSPENDED.quota()),
                quota -> queue.add(quota.getMetadata().getNamespace()));
        Consumer<HasMetadata> changed = object -> queue.add(object.getMetadata().getName());
        cache.projects().addEventHandler(ChangeHandler.of(changed, changed));
        cache.namespaces().addEventHandler(ChangeHandler.of(changed, changed));
        cache.pods()
                .addEventHandler(ChangeHandler.<Pod>of(
                        pod -> {
                            String project = pod.getMetadata().getNamespace();
                            if (Suspension.of(cache.projects().getIndexer().getByKey(project))
                                    .isPresent()) {
                                queue.addAfter(project, REPLACEMENT_DELAY);
                            }
                        },
                        _ -> {}));
        workers = Workers.start("suspension", WORKERS, queue, this::reconcile);
    }

    private void reconcile(String name) {
        Project project = cache.projects().getIndexer().getByKey(name);
        Namespace namespace = cache.namespaces().getIndexer().getByKey(name);
        if (project == null
                || namespace == null
                || !name.equals(ObjectMetadata.labels(namespace).get(Labels.PROJECT))) {
            return;
        }
        ResourceQuota quota = quotas.getIndexer().getByKey(new ObjectKey(name, Pause.SUSPENDED.quota()).toString());
        Suspension suspension = Suspension.of(project).orElse(null);
        if (suspension != null) {
            if (quota == null && !namespace.isMarkedForDeletion()) {
                client.resource(quota(name)).patch(ProjectObjectWriter.APPLY);
                report(project, EventRecorder.WARNING, Reason.PROJECT_SUSPENDED, suspension.reason());
            }
            stopPods(name);
        } else if (quota != null) {
            ExactDeletion.delete(client, quota);
            report(project, EventRecorder.NORMAL, Reason.PROJECT_RESUMED, "The suspension is lifted.");
        }
    }

    private static ResourceQuota quota(String project) {
        return new ResourceQuotaBuilder()
                .withMetadata(ObjectMetadata.named(project, Pause.SUSPENDED.quota()))
                .withNewSpec()
                .addToHard("pods", new Quantity("0"))
                .endSpec()
                .build();
    }

    /** A failure with one pod does not spare the others. */
    private void stopPods(String project) {
        List<KubernetesClientException> failures = cache.podsOfProject(project).stream()
                .filter(pod -> cache.runsWorkloads() || ProjectRemoval.isOf(project, pod))
                .filter(pod -> !StatusConditions.isFinished(pod))
                .filter(pod ->
                        Objects.requireNonNullElse(pod.getMetadata().getDeletionGracePeriodSeconds(), Long.MAX_VALUE)
                                > Suspension.GRACE_SECONDS)
                .gather(Gatherers.mapConcurrent(CONCURRENT_DELETIONS, this::stop))
                .flatMap(Optional::stream)
                .toList();
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private Optional<KubernetesClientException> stop(Pod pod) {
        try {
            try {
                excuseFromJob(pod);
            } finally {
                // An owner can make the patch fail, for example with annotations of the maximum size.
                ExactDeletion.deleteWithin(client, pod, Suspension.GRACE_SECONDS);
            }
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(e);
        }
    }

    private void excuseFromJob(Pod pod) {
        if (pod.getMetadata().getOwnerReferences().stream().anyMatch(owner -> "Job".equals(owner.getKind()))) {
            client.resource(pod)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"" + Suspension.POD_ANNOTATION + "\": \"true\"}}}");
        }
    }

    /** The Event goes into the project's namespace, where only its members read it. */
    private void report(Project project, String type, String reason, String message) {
        Project subject = new Project();
        subject.setMetadata(project.getMetadata()
                .edit()
                .withNamespace(project.getMetadata().getName())
                .build());
        events.record(subject, type, reason, message);
    }

    @Override
    public void close() {
        workers.close();
        quotas.stop();
    }
}
