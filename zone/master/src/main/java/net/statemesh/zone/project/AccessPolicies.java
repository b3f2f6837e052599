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
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.Application;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.plan.application.AccessBlueprint;
import net.statemesh.zone.plan.project.ProjectEgress;
import net.statemesh.zone.plan.project.ProjectObjects;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the NetworkPolicies of applications with their own access or egress rules. The project's policy excludes an
 * application only while its own policy restricts the same direction, so it is always isolated. Each write triggers the next step
 * through the cache.
 */
final class AccessPolicies {
    private final KubernetesClient client;
    private final ZoneCache cache;

    AccessPolicies(KubernetesClient client, ZoneCache cache) {
        this.client = client;
        this.cache = cache;
    }

    /** The applications that the project's policies should exclude. */
    record Apart(List<String> ingress, List<String> egress) {}

    Apart build(String project) {
        Map<String, NetworkPolicy> present = present(project);
        Set<String> leftOut = leftOut(project, ProjectObjects.NAME);
        Set<String> leftOutOfEgress = leftOut(project, ProjectEgress.NAME);
        Apart apart = new Apart(new ArrayList<>(), new ArrayList<>());
        for (Application application : cache.applicationIndex().ofProject(project)) {
            if (application.getMetadata().getDeletionTimestamp() == null
                    && application.getSpec() != null
                    && application.state().id() != null) {
                AccessBlueprint.of(application, application.state().id())
                        .map(this::confined)
                        .ifPresent(wanted -> {
                            String name = application.getMetadata().getName();
                            NetworkPolicy stands = present.remove(name);
                            // A rule stays until the project's policy covers the application again.
                            boolean isStillNeeded = (application.getSpec().access() == null && leftOut.contains(name))
                                    || (application.getSpec().egress() == null && leftOutOfEgress.contains(name));
                            if (!isStillNeeded
                                    && (stands == null || !stands.getSpec().equals(wanted.getSpec()))) {
                                client.resource(wanted).patch(ProjectObjectWriter.APPLY);
                            }
                            if (application.getSpec().access() != null && restricts(stands, "Ingress")) {
                                apart.ingress().add(name);
                            }
                            if (application.getSpec().egress() != null && restricts(stands, "Egress")) {
                                apart.egress().add(name);
                            }
                        });
            }
        }
        present.forEach((application, policy) -> {
            if (!leftOut.contains(application) && !leftOutOfEgress.contains(application)) {
                ExactDeletion.delete(client, policy);
            }
        });
        return apart;
    }

    /** Returns the existing policies by application name. */
    private Map<String, NetworkPolicy> present(String project) {
        Map<String, NetworkPolicy> found = new HashMap<>();
        for (NetworkPolicy policy :
                ConsistentIndex.read(cache.policies().getIndexer(), Cache.NAMESPACE_INDEX, project)) {
            Map<String, String> labels = ObjectMetadata.labels(policy);
            if (labels.containsKey(Labels.APPLICATION_ID)) {
                found.put(labels.getOrDefault(Labels.APPLICATION, ""), policy);
            }
        }
        return found;
    }

    private NetworkPolicy confined(NetworkPolicy policy) {
        return cache.runsWorkloads() ? policy : ProjectEgress.confine(policy);
    }

    private static boolean restricts(@Nullable NetworkPolicy policy, String direction) {
        return policy != null && policy.getSpec().getPolicyTypes().contains(direction);
    }

    private Set<String> leftOut(String project, String policy) {
        NetworkPolicy ofProject = cache.policies().getIndexer().getByKey(new ObjectKey(project, policy).toString());
        return ofProject == null
                ? Set.of()
                : ofProject.getSpec().getPodSelector().getMatchExpressions().stream()
                        .map(LabelSelectorRequirement::getValues)
                        .flatMap(List::stream)
                        .collect(Collectors.toSet());
    }
}
