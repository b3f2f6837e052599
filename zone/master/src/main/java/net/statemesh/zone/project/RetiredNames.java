// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.project.DeletedProjects;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectPhase;
import net.statemesh.zone.cache.ZoneCache;
import org.jspecify.annotations.Nullable;

/** Maintains and enforces {@link DeletedProjects}. */
record RetiredNames(KubernetesClient client, ZoneCache cache) {
    boolean refuses(Project project) {
        return applies(project)
                && !hasBegun(project)
                && !"true".equals(ObjectMetadata.annotations(project).get(DeletedProjects.REUSE))
                && new DeletedProjects(read().getData())
                        .isRetired(project.getMetadata().getName(), ownerOf(project));
    }

    /** Call this before the namespace is deleted. A project that was refused does not replace the entry. */
    void retire(Project project) {
        if (!applies(project) || !hasBegun(project)) {
            return;
        }
        ConfigMap stored = read();
        Map<String, String> data = new DeletedProjects(stored.getData())
                .with(
                        project.getMetadata().getName(),
                        ownerOf(project),
                        ObjectMetadata.labels(project).containsKey(ConsoleNames.SELF_SERVICE_LABEL),
                        Instant.parse(project.getMetadata().getDeletionTimestamp()))
                .data();
        if (data.equals(stored.getData())) {
            return;
        }
        stored.setData(data);
        if (stored.getMetadata().getResourceVersion() == null) {
            client.resource(stored).create();
        } else {
            client.resource(stored).update();
        }
    }

    private static boolean applies(Project project) {
        return !project.getMetadata().getName().equals(SystemNames.DEFAULT_PROJECT);
    }

    private boolean hasBegun(Project project) {
        return cache.namespaces().getIndexer().getByKey(project.getMetadata().getName()) != null
                || (project.getStatus() != null && project.getStatus().phase() == ProjectPhase.READY);
    }

    private static @Nullable String ownerOf(Project project) {
        return project.getSpec() == null ? null : project.getSpec().owner();
    }

    private ConfigMap read() {
        ConfigMap empty = new ConfigMap();
        empty.setMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, DeletedProjects.CONFIG_MAP));
        return Objects.requireNonNullElse(client.resource(empty).get(), empty);
    }
}
