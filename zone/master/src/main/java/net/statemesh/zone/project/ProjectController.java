// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Finalizers;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.project.DiskQuota;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectIsolation;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.project.ProjectStatus;
import net.statemesh.zone.cache.PodView;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.application.Claims;
import net.statemesh.zone.plan.project.ProjectObjects;
import net.statemesh.zone.plan.project.ProjectSummary;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles each Project's namespace, policies, quota, RBAC objects and status. A project and its namespace have the
 * same name. An existing namespace without the project's label is left alone, except {@code default}.
 */
public final class ProjectController implements AutoCloseable {
    private static final int WORKERS = 2;

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final PodView pods;
    private final ProjectObjectWriter objectWriter;
    private final ProjectAccess access;
    private final ProjectRemoval removal;
    private final RetiredNames names;
    private final IsolationCheck isolation;
    private final String actor;
    private final Clock clock;
    private final Workers<String> workers;

    /** Starts the controller. The cache must be synced. */
    public ProjectController(
            KubernetesClient client,
            ZoneCache cache,
            PodView pods,
            WorkQueue<String> queue,
            String actor,
            Clock clock) {
        this.client = client;
        this.cache = cache;
        this.pods = pods;
        this.objectWriter = new ProjectObjectWriter(client, cache);
        this.access = new ProjectAccess(client, cache, objectWriter, queue);
        this.removal = new ProjectRemoval(client, cache, pods);
        this.names = new RetiredNames(client, cache);
        this.isolation = new IsolationCheck(cache, queue);
        this.actor = actor;
        this.clock = clock;
        this.workers = Workers.start("project", WORKERS, queue, this::reconcile);
    }

    @Override
    public void close() {
        workers.close();
        access.close();
    }

    private void reconcile(String name) {
        Project project = cache.projects().getIndexer().getByKey(name);
        if (project == null) {
            return;
        }
        ProjectSummary summary = new ProjectSummary(project, actor, clock.instant(), unenforcedNodes());
        if (project.getMetadata().getDeletionTimestamp() != null) {
            remove(project, summary);
        } else if (!project.getMetadata().getFinalizers().contains(Finalizers.PROJECT)) {
            writeFinalizers(project, true);
        } else if (isForeignNamespace(cache.namespaces().getIndexer().getByKey(name), name)) {
            writeStatus(project, summary.namespaceTaken());
        } else if (names.refuses(project)) {
            writeStatus(project, summary.nameRetired());
        } else if (isolation.refuses(name)) {
            writeStatus(project, summary.notIsolated());
        } else {
            ProjectObjects objects = new ProjectObjects(project, access.members(name));
            objectWriter.build(objects);
            access.reconcile(name, objects);
            List<FileSystem> fileSystems = cache.fileSystemsOfProject(name);
            long applications = cache.applicationIndex().ofProject(name).stream()
                    .filter(application -> Claims.countsAgainstQuota(application, fileSystems))
                    .count();
            writeStatus(project, summary.ready(pods.ofProject(name), Math.toIntExact(applications)));
            access.endAccessOfFormerMembers(project);
        }
    }

    private List<String> unenforcedNodes() {
        return cache.nodesWithoutPolicyEnforcement().stream()
                .map(node -> node.getMetadata().getName())
                .sorted()
                .toList();
    }

    private void remove(Project project, ProjectSummary summary) {
        if (!project.getMetadata().getFinalizers().contains(Finalizers.PROJECT)) {
            return;
        }
        String name = project.getMetadata().getName();
        boolean ours = !isForeignNamespace(cache.namespaces().getIndexer().getByKey(name), name);
        if (ours) {
            names.retire(project);
        }
        String left = ours ? removal.nextStep(name) : "";
        if (left.isEmpty()) {
            access.remove(new ProjectObjects(project));
            writeFinalizers(project, false);
        } else {
            writeStatus(project, summary.deleting(left));
        }
    }

    /**
     * Returns whether the namespace exists without this project's label. The namespace {@code default} is always
     * adopted.
     */
    private static boolean isForeignNamespace(@Nullable Namespace namespace, String project) {
        if (namespace == null || project.equals(SystemNames.DEFAULT_PROJECT)) {
            return false;
        }
        return !project.equals(ObjectMetadata.labels(namespace).get(Labels.PROJECT));
    }

    /** Without control machines, the namespace {@code default} is the administrator's, and may hold other workloads. */
    private boolean isNew(Project project) {
        String name = project.getMetadata().getName();
        return (!name.equals(SystemNames.DEFAULT_PROJECT) || cache.isDedicatedCluster())
                && (project.getStatus() == null || project.getStatus().phase() == null);
    }

    /** A new project gets its default quota in the same write. Fails with a conflict if the project has changed. */
    private void writeFinalizers(Project project, boolean present) {
        List<String> finalizers = new ArrayList<>(project.getMetadata().getFinalizers());
        finalizers.remove(Finalizers.PROJECT);
        if (present) {
            finalizers.add(Finalizers.PROJECT);
        }
        Project changed = copy(project);
        changed.getMetadata().setFinalizers(finalizers);
        if (present && isNew(project)) {
            // The cache may not have a default that the administrator has just changed.
            Map<String, String> settings = Optional.ofNullable(client.configMaps()
                            .inNamespace(SystemNames.NAMESPACE)
                            .withName(SystemNames.ZONE_CONFIG_MAP)
                            .get())
                    .map(ConfigMap::getData)
                    .orElse(Map.of());
            changed.setSpec(DiskQuota.withDefaults(
                    Objects.requireNonNullElseGet(project.getSpec(), () -> ProjectSpec.ownedBy(null)), settings));
            if (cache.isDedicatedCluster()) {
                changed.setSpec(changed.getSpec().withDefaultIsolation(ProjectIsolation.AUTO));
            }
        }
        client.resource(changed).update();
    }

    private void writeStatus(Project project, ProjectStatus status) {
        if (status.equals(project.getStatus())) {
            return;
        }
        Project changed = copy(project);
        changed.setStatus(status);
        client.resource(changed).updateStatus();
    }

    private <T extends HasMetadata> T copy(T object) {
        return client.getKubernetesSerialization().clone(object);
    }
}
