// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Application;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.plan.application.AccessBlueprint;
import net.statemesh.zone.plan.project.ProjectObjects;
import org.jspecify.annotations.Nullable;

/**
 * The policies of applications that say themselves who may connect. The project's policy leaves such an application out only while the
 * one of its own stands, so that it is never without a wall. Each step shows up in the cache, which brings the next one.
 */
final class AccessWalls {
    private final KubernetesClient client;
    private final ZoneCache cache;

    AccessWalls(KubernetesClient client, ZoneCache cache) {
        this.client = client;
        this.cache = cache;
    }

    /** Brings the policies of a project's applications to what these say; gives those that the project's own is to leave out. */
    List<String> build(String project) {
        Map<String, NetworkPolicy> present = present(project);
        Set<String> leftOut =
                leftOut(cache.policies().getIndexer().getByKey(new ObjectKey(project, ProjectObjects.NAME).toString()));
        List<String> apart = new ArrayList<>();
        for (Application application : cache.applicationIndex().ofProject(project)) {
            if (application.getMetadata().getDeletionTimestamp() == null
                    && application.getSpec() != null
                    && application.getStatus() != null
                    && application.getStatus().id() != null) {
                AccessBlueprint.of(application, application.getStatus().id()).ifPresent(wanted -> {
                    String name = application.getMetadata().getName();
                    NetworkPolicy stands = present.remove(name);
                    // what keeps visitors away stays until the project's own policy does so again
                    boolean isStillNeeded = application.getSpec().access() == null && leftOut.contains(name);
                    if (!isStillNeeded && (stands == null || !stands.getSpec().equals(wanted.getSpec()))) {
                        client.resource(wanted).patch(ProjectWalls.APPLY);
                    }
                    if (application.getSpec().access() != null && stands != null && isAboutVisitors(stands)) {
                        apart.add(name);
                    }
                });
            }
        }
        present.forEach((application, policy) -> {
            if (!leftOut.contains(application)) {
                ExactDeletion.delete(client, policy);
            }
        });
        return apart;
    }

    /** By the name of their application. */
    private Map<String, NetworkPolicy> present(String project) {
        Map<String, NetworkPolicy> found = new HashMap<>();
        for (NetworkPolicy policy :
                ConsistentIndex.read(cache.policies().getIndexer(), Cache.NAMESPACE_INDEX, project)) {
            Map<String, String> labels =
                    Objects.requireNonNullElse(policy.getMetadata().getLabels(), Map.of());
            if (labels.containsKey(Labels.APPLICATION_ID)) {
                found.put(labels.getOrDefault(Labels.APPLICATION, ""), policy);
            }
        }
        return found;
    }

    private static boolean isAboutVisitors(NetworkPolicy policy) {
        return policy.getSpec().getPolicyTypes().contains("Ingress");
    }

    private static Set<String> leftOut(@Nullable NetworkPolicy ofProject) {
        return ofProject == null
                ? Set.of()
                : ofProject.getSpec().getPodSelector().getMatchExpressions().stream()
                        .map(LabelSelectorRequirement::getValues)
                        .flatMap(List::stream)
                        .collect(Collectors.toSet());
    }
}
