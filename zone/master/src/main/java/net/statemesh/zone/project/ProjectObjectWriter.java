// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.FieldManagers;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ServerSideApply;
import net.statemesh.zone.plan.project.ProjectEgress;
import net.statemesh.zone.plan.project.ProjectObjects;
import org.jspecify.annotations.Nullable;

/** Creates or updates a project's namespace, network policies, quota and owner binding. */
final class ProjectObjectWriter {
    static final PatchContext APPLY = ServerSideApply.as(FieldManagers.MASTER);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final AccessPolicies access;

    ProjectObjectWriter(KubernetesClient client, ZoneCache cache) {
        this.client = client;
        this.cache = cache;
        this.access = new AccessPolicies(client, cache);
    }

    void build(ProjectObjects objects) {
        Namespace namespace = withPodSecurity(objects.namespace());
        String name = namespace.getMetadata().getName();
        keep(cache.namespaces(), Optional.of(namespace), name, object -> "");
        String key = new ObjectKey(name, ProjectObjects.NAME).toString();
        AccessPolicies.Apart apart = access.build(name);
        keep(cache.policies(), Optional.of(objects.networkPolicy(apart.ingress())), key, NetworkPolicy::getSpec);
        if (!cache.runsWorkloads()) {
            keep(
                    cache.policies(),
                    Optional.of(ProjectEgress.policy(objects.networkPolicy(apart.egress()))),
                    new ObjectKey(name, ProjectEgress.NAME).toString(),
                    NetworkPolicy::getSpec);
        }
        keep(cache.quotas(), objects.resourceQuota(), key, ResourceQuota::getSpec);
        keepBinding(cache.roleBindings(), objects.ownerBinding(), key);
    }

    void keepBinding(SharedIndexInformer<RoleBinding> informer, Optional<RoleBinding> binding, String key) {
        RoleBinding bound = informer.getIndexer().getByKey(key);
        if (bound != null
                && binding.filter(wanted -> !wanted.getRoleRef().equals(bound.getRoleRef()))
                        .isPresent()) {
            // An owner can recreate the binding with another role, and roleRef is immutable. The deletion triggers the
            // next reconciliation.
            ExactDeletion.delete(client, bound);
            return;
        }
        keep(informer, binding, key, RoleBinding::getSubjects);
    }

    /**
     * Sets the level {@code baseline} unless the administrator has chosen one. The namespace {@code default} of an
     * existing cluster is shared, so it gets none. On the embedded API server, the node agents enforce the
     * restrictions.
     */
    private Namespace withPodSecurity(Namespace wanted) {
        String name = wanted.getMetadata().getName();
        if (cache.isOwnEngine() || (name.equals(SystemNames.DEFAULT_PROJECT) && !cache.isDedicatedCluster())) {
            return wanted;
        }
        String level = Optional.ofNullable(cache.namespaces().getIndexer().getByKey(name))
                .map(present -> present.getMetadata().getLabels().get(Labels.POD_SECURITY))
                .orElse("baseline");
        return wanted.edit()
                .editMetadata()
                .addToLabels(Labels.POD_SECURITY, level)
                .endMetadata()
                .build();
    }

    /** Applies, updates or deletes one object, if it differs from what is wanted. */
    <T extends HasMetadata> void keep(
            SharedIndexInformer<T> informer, Optional<T> wanted, String key, Function<T, Object> content) {
        T present = informer.getIndexer().getByKey(key);
        if (wanted.isEmpty()) {
            if (present != null) {
                ExactDeletion.delete(client, present);
            }
        } else if (!isAsWanted(present, wanted.get(), content)) {
            client.resource(wanted.get()).patch(APPLY);
        }
    }

    private static <T extends HasMetadata> boolean isAsWanted(
            @Nullable T present, T wanted, Function<T, Object> content) {
        if (present == null) {
            return false;
        }
        return ObjectMetadata.labels(present)
                        .entrySet()
                        .containsAll(wanted.getMetadata().getLabels().entrySet())
                && Objects.equals(content.apply(present), content.apply(wanted));
    }
}
