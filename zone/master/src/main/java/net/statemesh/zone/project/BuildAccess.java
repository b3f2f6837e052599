// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.source.Source;
import net.statemesh.api.source.SourceNames;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.plan.project.ProjectObjects;

/** Binds the account that runs a project's builds once the project has a Source. */
final class BuildAccess implements AutoCloseable {
    static final ResourceDefinitionContext SOURCES = ResourceDefinitionContext.fromResourceType(Source.class);

    private final ProjectObjectWriter objects;
    private final SharedIndexInformer<GenericKubernetesResource> sources;
    private final SharedIndexInformer<RoleBinding> bindings;

    BuildAccess(KubernetesClient client, ProjectObjectWriter objects, Consumer<String> changed) {
        this.objects = objects;
        Consumer<HasMetadata> inProject =
                object -> changed.accept(object.getMetadata().getNamespace());
        // Untyped, so that no Source can be unreadable.
        sources = ProjectAccess.watch(client.genericKubernetesResources(SOURCES).inAnyNamespace(), inProject);
        bindings = ProjectAccess.watch(
                client.rbac().roleBindings().inAnyNamespace().withField("metadata.name", SourceNames.BINDING),
                inProject);
    }

    /** The binding stays after the last Source, because a build that is being stopped still has to delete its Job. */
    void reconcile(String project, ProjectObjects wanted) {
        if (hasSource(project)) {
            objects.keepBinding(
                    bindings,
                    Optional.of(wanted.buildsBinding()),
                    new ObjectKey(project, SourceNames.BINDING).toString());
        }
    }

    boolean hasSource(String project) {
        return !sourcesOf(project).isEmpty();
    }

    List<GenericKubernetesResource> sourcesOf(String project) {
        return ConsistentIndex.read(sources.getIndexer(), Cache.NAMESPACE_INDEX, project);
    }

    @Override
    public void close() {
        sources.stop();
        bindings.stop();
    }
}
