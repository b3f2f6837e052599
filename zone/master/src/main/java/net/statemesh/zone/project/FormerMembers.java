// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import static java.util.function.Predicate.not;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import net.statemesh.api.Annotations;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.project.Project;
import net.statemesh.api.source.Source;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.queue.WorkQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends what would let a user deploy after they have lost their role: it deletes the deploy tokens that they created,
 * and suspends the Sources that they last changed. It acts on the present state, so it does not matter which client
 * removed the user, or whether a master was running. The Sources of a revoked user are suspended too, whereas the
 * administrator chooses which of their tokens end.
 */
final class FormerMembers implements AutoCloseable {
    /** The API server may learn of a removal after the master, and other bindings are not watched. */
    private static final Duration RECHECK = Duration.ofSeconds(5);

    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final Logger LOG = LoggerFactory.getLogger(FormerMembers.class);

    private final KubernetesClient client;
    private final WorkQueue<String> projects;
    private final SharedIndexInformer<ServiceAccount> accounts;

    /** @param userChanged is given the name of a user who was added or revoked */
    FormerMembers(KubernetesClient client, WorkQueue<String> projects, Consumer<String> userChanged) {
        this.client = client;
        this.projects = projects;
        accounts = ProjectAccess.watch(client.serviceAccounts().inAnyNamespace(), account -> {
            if (account.getMetadata().getNamespace().equals(UserNames.NAMESPACE)) {
                userChanged.accept(account.getMetadata().getName());
            } else if (isDeployToken(account)) {
                projects.add(account.getMetadata().getNamespace());
            }
        });
    }

    boolean hasSynced() {
        return accounts.hasSynced();
    }

    /** @param roles the strongest role of each user in the project */
    void reconcile(Project object, Map<String, ProjectRole> roles, List<GenericKubernetesResource> sources) {
        String project = object.getMetadata().getName();
        UserAccounts users = new UserAccounts(client, accounts.getStore());
        ResourceAttributes creating = new ResourceAttributesBuilder()
                .withNamespace(project)
                .withVerb("create")
                .build();
        ResourceAttributes issuing = creating.edit()
                .withResource("serviceaccounts")
                .withSubresource("token")
                .build();
        ResourceAttributes connecting = creating.edit()
                .withGroup(ApiGroup.GROUP)
                .withResource(HasMetadata.getPlural(Source.class))
                .build();
        ConsistentIndex.read(accounts.getIndexer(), Cache.NAMESPACE_INDEX, project).stream()
                .filter(account -> isDeployToken(account) && hasAuthorLeft(account, roles, ProjectRole.OWNER, issuing))
                .forEach(this::revoke);
        sources.stream()
                .filter(source -> !Boolean.TRUE.equals(source.get("spec", "suspended"))
                        && (UserNames.userOf(author(source))
                                        .filter(not(users::exists))
                                        .isPresent()
                                || hasAuthorLeft(source, roles, ProjectRole.DEVELOPER, connecting)))
                .forEach(this::suspend);
        users.reconcile(object, roles.keySet());
    }

    /**
     * The API server has the last word, because the cache may lag and a user can have the permission without being a
     * member. Authors that are not users of the zone, such as the administrator, have groups that are unknown here.
     */
    private boolean hasAuthorLeft(
            HasMetadata object, Map<String, ProjectRole> roles, ProjectRole needed, ResourceAttributes permission) {
        boolean lacksRole = UserNames.userOf(author(object))
                .filter(user -> roles.getOrDefault(user, ProjectRole.VIEWER).compareTo(needed) > 0)
                .isPresent();
        if (!lacksRole) {
            return false;
        }
        SubjectAccessReview review = new SubjectAccessReviewBuilder()
                .withNewSpec()
                .withUser(author(object))
                .withGroups(
                        "system:authenticated",
                        "system:serviceaccounts",
                        "system:serviceaccounts:" + UserNames.NAMESPACE)
                .withResourceAttributes(permission)
                .endSpec()
                .build();
        if (client.authorization()
                .v1()
                .subjectAccessReview()
                .create(review)
                .getStatus()
                .getAllowed()) {
            projects.addAfter(permission.getNamespace(), RECHECK);
            return false;
        }
        return true;
    }

    /** A finalizer would keep the token valid. None can be added once the deletion has begun. */
    private void revoke(ServiceAccount token) {
        if (token.isMarkedForDeletion()) {
            client.resource(token)
                    .patch(MERGE, """
                    {"metadata": {"resourceVersion": "%s", "finalizers": null}}""".formatted(token.getMetadata().getResourceVersion()));
        } else {
            ExactDeletion.delete(client, token);
            log("deploy-token-revoked", token);
        }
    }

    private void suspend(GenericKubernetesResource source) {
        client.genericKubernetesResources(BuildAccess.SOURCES).resource(source).patch(MERGE, """
                {"metadata": {"resourceVersion": "%s"}, "spec": {"suspended": true}}""".formatted(
                        source.getMetadata().getResourceVersion()));
        log("source-suspended", source);
    }

    private static void log(String event, HasMetadata object) {
        LOG.info(
                "event={} project={} name={} formerMember={}",
                event,
                object.getMetadata().getNamespace(),
                object.getMetadata().getName(),
                UserNames.display(author(object)));
    }

    private static String author(HasMetadata object) {
        return ObjectMetadata.annotations(object).getOrDefault(Annotations.AUTHOR, "");
    }

    private static boolean isDeployToken(HasMetadata account) {
        return account.getMetadata().getName().startsWith(UserNames.DEPLOY_TOKEN_PREFIX);
    }

    @Override
    public void close() {
        accounts.stop();
    }
}
