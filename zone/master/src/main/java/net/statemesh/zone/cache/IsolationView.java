// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectIsolation;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.plan.project.PodIsolation;

/** Supplies {@link PodIsolation} with the state of the zone. It asks the scheduler only if the nodes differ. */
public final class IsolationView {
    private final KubernetesClient client;
    private final SharedIndexInformer<Project> projects;
    private final SharedIndexInformer<Node> nodes;
    private volatile Predicate<Pod> forecast = _ -> false;

    IsolationView(KubernetesClient client, SharedIndexInformer<Project> projects, SharedIndexInformer<Node> nodes) {
        this.client = client;
        this.projects = projects;
        this.nodes = nodes;
    }

    /** Sets the function that tells whether the best node for a new pod supports its user namespace. */
    public void useForecast(Predicate<Pod> ofScheduler) {
        forecast = ofScheduler;
    }

    Pod applyTo(Pod pod) {
        String project = pod.getMetadata().getNamespace();
        ProjectIsolation wanted = Optional.ofNullable(projects.getIndexer().getByKey(project))
                .map(Project::getSpec)
                .map(ProjectSpec::isolation)
                .filter(isolation -> isolation != ProjectIsolation.AUTO
                        || offers().anyMatch(offer -> offer.contains(RuntimeFeature.USER_NAMESPACES)))
                .orElse(ProjectIsolation.NONE);
        return new PodIsolation(
                        claim -> Optional.ofNullable(client.persistentVolumeClaims()
                                .inNamespace(project)
                                .withName(claim)
                                .get()),
                        this::isSupported)
                .applyTo(pod, wanted);
    }

    private boolean isSupported(Pod pod) {
        Set<RuntimeFeature> needed = RuntimeFeature.neededBy(pod);
        return offers().allMatch(offer -> offer.containsAll(needed)) || forecast.test(pod);
    }

    private Stream<Set<RuntimeFeature>> offers() {
        return nodes.getStore().list().stream().map(RuntimeFeature::offeredBy);
    }
}
