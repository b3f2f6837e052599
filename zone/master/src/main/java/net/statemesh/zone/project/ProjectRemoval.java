// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.PodView;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.plan.project.ProjectEgress;
import net.statemesh.zone.plan.project.ProjectObjects;

/**
 * Empties a project. File systems, databases, machines, buckets, applications and runs go first, so that pods terminate
 * gracefully. The namespace goes last, unless it is {@code default}.
 */
final class ProjectRemoval {
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final PodView pods;

    ProjectRemoval(KubernetesClient client, ZoneCache cache, PodView pods) {
        this.client = client;
        this.cache = cache;
        this.pods = pods;
    }

    /** Takes the next step, and returns a message about what remains, or an empty string when done. */
    String nextStep(String project) {
        deleteAll(cache.fileSystems(), project);
        deleteAll(cache.databases(), project);
        deleteAll(cache.machines(), project);
        deleteAll(cache.buckets(), project);
        List<Application> applications = deleteAll(cache.applications(), project);
        deleteAll(cache.runs(), project);
        List<Pod> left = pods.ofProject(project).stream()
                .filter(pod -> isOf(project, pod))
                .filter(ProjectRemoval::endsBeforeTheNamespace)
                .toList();
        if (!applications.isEmpty() || !left.isEmpty()) {
            left.stream()
                    .filter(ProjectRemoval::isPresent)
                    .filter(ProjectRemoval::hasNoOwner)
                    .forEach(pod -> ExactDeletion.delete(client, pod));
            return "terminating " + applications.size() + " applications and " + left.size() + " pods";
        }
        if (project.equals(SystemNames.DEFAULT_PROJECT)) {
            return removeProjectObjects(project);
        }
        Namespace namespace = cache.namespaces().getIndexer().getByKey(project);
        if (namespace == null) {
            return "";
        }
        if (isPresent(namespace)) {
            ExactDeletion.delete(client, namespace);
        }
        return "removing the namespace";
    }

    /** Returns the objects that still exist. */
    private <T extends HasMetadata> List<T> deleteAll(SharedIndexInformer<T> informer, String project) {
        List<T> all = ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, project);
        all.stream().filter(ProjectRemoval::isPresent).forEach(each -> ExactDeletion.delete(client, each));
        return all;
    }

    /** Pods of other owners would stay or be recreated, so they go with the namespace. */
    private static boolean endsBeforeTheNamespace(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .allMatch(owner -> ApiGroup.API_VERSION.equals(owner.getApiVersion()));
    }

    /** The namespace {@code default} cannot be deleted, so only the project's objects are removed. */
    private String removeProjectObjects(String project) {
        String key = new ObjectKey(project, ProjectObjects.NAME).toString();
        remove(cache.policies(), key);
        remove(cache.policies(), new ObjectKey(project, ProjectEgress.NAME).toString());
        remove(cache.quotas(), key);
        remove(cache.roleBindings(), key);
        client.resource(bare(project)).patch(ProjectObjectWriter.APPLY);
        return "";
    }

    /** Applying a namespace without labels removes those that this field manager set. */
    private static Namespace bare(String name) {
        return new NamespaceBuilder().withMetadata(ObjectMetadata.named(name)).build();
    }

    private <T extends HasMetadata> void remove(SharedIndexInformer<T> informer, String key) {
        T present = informer.getIndexer().getByKey(key);
        if (present != null) {
            ExactDeletion.delete(client, present);
        }
    }

    /** The namespace {@code default} may hold pods that do not belong to the zone. */
    static boolean isOf(String project, Pod pod) {
        return !project.equals(SystemNames.DEFAULT_PROJECT)
                || project.equals(ObjectMetadata.labels(pod).get(Labels.PROJECT));
    }

    /** Pods of applications and runs are deleted with their owners. */
    private static boolean hasNoOwner(Pod pod) {
        return pod.getMetadata().getOwnerReferences().isEmpty();
    }

    private static boolean isPresent(HasMetadata object) {
        return object.getMetadata().getDeletionTimestamp() == null;
    }
}
