// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Store;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectUsers;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.exact.ExactDeletion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains and enforces {@link ProjectUsers}.
 *
 * @param accounts the service accounts of all namespaces, which must be synced
 */
record UserAccounts(KubernetesClient client, Store<ServiceAccount> accounts) {
    private static final Logger LOG = LoggerFactory.getLogger(UserAccounts.class);

    /** An absence is confirmed with the API server, because the cache may lack a new user. */
    boolean exists(String user) {
        return cached(user).isPresent()
                || !client.serviceAccounts()
                        .inNamespace(UserNames.NAMESPACE)
                        .withField("metadata.name", user)
                        .list()
                        .getItems()
                        .isEmpty();
    }

    /** Deletes the namesakes of revoked users, and updates the record. Fails with a conflict if the project has changed. */
    void reconcile(Project project, Set<String> users) {
        String stored = ObjectMetadata.annotations(project).getOrDefault(ProjectUsers.ANNOTATION, "");
        ProjectUsers known = ProjectUsers.parse(stored);
        for (String user : users) {
            cached(user)
                    .filter(found -> known.refuses(user, describe(found, project)))
                    .ifPresent(namesake -> {
                        ExactDeletion.delete(client, namesake);
                        LOG.warn(
                                "event=user-refused user={} project={} cause=\"the name has the role of a revoked user\"",
                                user,
                                project.getMetadata().getName());
                    });
        }
        String next = known.next(users, user -> cached(user).map(found -> describe(found, project)))
                .text();
        if (!next.equals(stored)) {
            Project changed = client.getKubernetesSerialization().clone(project);
            changed.getMetadata().getAnnotations().put(ProjectUsers.ANNOTATION, next);
            client.resource(changed).update();
        }
    }

    private Optional<ServiceAccount> cached(String user) {
        return Optional.ofNullable(accounts.getByKey(new ObjectKey(UserNames.NAMESPACE, user).toString()));
    }

    /**
     * A name that comes from a wallet or the OIDC provider always means the same person. An account that is older than
     * the project has replaced none, although the project may bring a record from another zone.
     */
    private static ProjectUsers.Account describe(ServiceAccount account, Project project) {
        Map<String, String> labels = ObjectMetadata.labels(account);
        return new ProjectUsers.Account(
                account.getMetadata().getUid(),
                labels.containsKey(UserNames.INHERITS_LABEL)
                        || labels.containsKey(ConsoleNames.SUBJECT_LABEL)
                        || created(account).isBefore(created(project)));
    }

    private static Instant created(HasMetadata object) {
        return Instant.parse(object.getMetadata().getCreationTimestamp());
    }
}
