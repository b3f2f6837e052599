// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Labels;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.project.Project;
import net.statemesh.api.source.SourceNames;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.project.ProjectObjects;
import net.statemesh.zone.plan.project.ProjectReaders;
import net.statemesh.zone.queue.WorkQueue;

/**
 * Maintains the RBAC rules that must list objects by name: an owner can read only their own Projects, and a deploy
 * token only the releases of its application. It also maintains the console's role binding.
 */
final class ProjectAccess implements AutoCloseable {
    private static final long NO_RESYNC = 0;
    private static final Duration SYNC_POLL = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final WorkQueue<String> queue;
    private final ProjectObjectWriter objects;
    private final SharedIndexInformer<ClusterRole> readerRoles;
    private final SharedIndexInformer<ClusterRoleBinding> readerBindings;
    private final SharedIndexInformer<Role> releaseRoles;
    private final SharedIndexInformer<RoleBinding> memberBindings;
    private final SharedIndexInformer<RoleBinding> consoleBindings;
    private final Optional<BuildAccess> builds;
    /** Empty on an existing cluster, whose API server records no authors. */
    private final Optional<FormerMembers> formerMembers;

    /** @param queue is given the name of a project that must be reconciled */
    ProjectAccess(KubernetesClient client, ZoneCache cache, ProjectObjectWriter objects, WorkQueue<String> queue) {
        Consumer<String> changed = queue::add;
        this.client = client;
        this.cache = cache;
        this.queue = queue;
        this.objects = objects;
        builds = cache.runsWorkloads() ? Optional.of(new BuildAccess(client, objects, changed)) : Optional.empty();
        Consumer<HasMetadata> ofLabel =
                object -> changed.accept(object.getMetadata().getLabels().getOrDefault(Labels.PROJECT, ""));
        readerRoles = watch(client.rbac().clusterRoles().withLabel(Labels.PROJECT), ofLabel);
        readerBindings = watch(client.rbac().clusterRoleBindings().withLabel(Labels.PROJECT), ofLabel);
        memberBindings = watch(
                client.rbac().roleBindings().inAnyNamespace().withLabel(ProjectRole.MEMBER_LABEL),
                binding -> changed.accept(binding.getMetadata().getNamespace()));
        consoleBindings = watch(
                client.rbac().roleBindings().inAnyNamespace().withField("metadata.name", ConsoleNames.MEMBERS_ROLE),
                binding -> changed.accept(binding.getMetadata().getNamespace()));
        releaseRoles = watch(
                client.rbac().roles().inAnyNamespace().withLabel(UserNames.RELEASES_LABEL),
                role -> changed.accept(role.getMetadata().getNamespace()));
        formerMembers = builds.map(
                _ -> new FormerMembers(client, queue, user -> projectsOf(user).forEach(changed)));
    }

    private Stream<String> projectsOf(String user) {
        return Stream.concat(
                cache.projects().getStore().list().stream()
                        .filter(project ->
                                ProjectReaders.roles(project, List.of()).containsKey(user))
                        .map(project -> project.getMetadata().getName()),
                memberBindings.getStore().list().stream()
                        .filter(binding ->
                                user.equals(binding.getMetadata().getLabels().get(ProjectRole.MEMBER_LABEL)))
                        .map(binding -> binding.getMetadata().getNamespace()));
    }

    static <T extends HasMetadata> SharedIndexInformer<T> watch(
            Informable<T> resources, Consumer<HasMetadata> changed) {
        SharedIndexInformer<T> informer = resources.runnableInformer(NO_RESYNC);
        informer.exceptionHandler((started, problem) -> true);
        informer.addEventHandler(ChangeHandler.<T>of(changed::accept, changed::accept));
        CompletionStage<?> _ = informer.start();
        return informer;
    }

    /** Includes the account of builds, because billing shows the spend limit only to those who can read the Project. */
    List<String> members(String project) {
        List<String> users = ProjectReaders.members(
                ConsistentIndex.read(memberBindings.getIndexer(), Cache.NAMESPACE_INDEX, project));
        return builds.filter(access -> access.hasSource(project))
                .map(_ -> Stream.concat(users.stream(), Stream.of(SourceNames.account(project)))
                        .toList())
                .orElse(users);
    }

    void reconcile(String project, ProjectObjects wanted) {
        objects.keepBinding(
                consoleBindings, wanted.consoleBinding(), new ObjectKey(project, ConsoleNames.MEMBERS_ROLE).toString());
        objects.keep(
                readerRoles,
                cache.wasOpened() ? wanted.readerRoleWithTrust() : wanted.readerRole(),
                wanted.readerName(),
                ClusterRole::getRules);
        objects.keep(readerBindings, wanted.readerBinding(), wanted.readerName(), ClusterRoleBinding::getSubjects);
        for (Role role : ConsistentIndex.read(releaseRoles.getIndexer(), Cache.NAMESPACE_INDEX, project)) {
            List<PolicyRule> rules = releaseRules(
                    new ObjectKey(project, role.getMetadata().getLabels().getOrDefault(UserNames.RELEASES_LABEL, "")));
            if (!rules.equals(Objects.requireNonNullElse(role.getRules(), List.of()))) {
                client.resource(role.edit().withRules(rules).build()).update();
            }
        }
        builds.ifPresent(access -> access.reconcile(project, wanted));
    }

    /** Call this after the owner's binding has been written. */
    void endAccessOfFormerMembers(Project project) {
        String name = project.getMetadata().getName();
        if (formerMembers
                .filter(former -> !former.hasSynced() || !memberBindings.hasSynced())
                .isPresent()) {
            queue.addAfter(name, SYNC_POLL);
            return;
        }
        formerMembers.ifPresent(former -> former.reconcile(
                project,
                ProjectReaders.roles(
                        project, ConsistentIndex.read(memberBindings.getIndexer(), Cache.NAMESPACE_INDEX, name)),
                builds.orElseThrow().sourcesOf(name)));
    }

    /** Deletes by name, because the informers may not have seen the objects yet. */
    void remove(ProjectObjects project) {
        client.rbac().clusterRoleBindings().withName(project.readerName()).delete();
        client.rbac().clusterRoles().withName(project.readerName()).delete();
    }

    /**
     * A rule without {@code resourceNames} would match every release, so an application without releases gets no rule.
     */
    private List<PolicyRule> releaseRules(ObjectKey application) {
        List<String> names = cache.releasesOfApplication(application).stream()
                .map(release -> release.getMetadata().getName())
                .sorted()
                .toList();
        return names.isEmpty()
                ? List.of()
                : List.of(new PolicyRuleBuilder()
                        .withApiGroups(ApiGroup.GROUP)
                        .withResources("releases")
                        .withResourceNames(names)
                        .withVerbs("get")
                        .build());
    }

    @Override
    public void close() {
        builds.ifPresent(BuildAccess::close);
        formerMembers.ifPresent(FormerMembers::close);
        List.of(readerRoles, readerBindings, releaseRoles, memberBindings, consoleBindings)
                .forEach(SharedIndexInformer::stop);
    }
}
