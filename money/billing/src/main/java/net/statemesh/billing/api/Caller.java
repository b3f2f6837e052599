// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;

/**
 * An authenticated user. The API server reviews tokens and permissions on every request. Client certificates are
 * checked only locally.
 */
record Caller(KubernetesClient client, String name, List<String> groups) {
    private static final String ASK_OWNER = "ask an owner of the project";
    private static final String USER_ACCOUNT = "system:serviceaccount:" + UserNames.NAMESPACE + ":";

    static Caller of(Request request, KubernetesClient client) {
        Optional<Caller> caller = request.token().isPresent()
                ? ofToken(request.token().get(), client)
                : request.certificate()
                        .map(subject -> new Caller(client, subject.commonName(), subject.organizations()));
        return caller.orElseThrow(() -> new StateMeshException(
                BillingErrors.NOT_AUTHENTICATED,
                "The credentials are missing, expired or revoked.",
                "statemesh login"));
    }

    private static Optional<Caller> ofToken(String token, KubernetesClient client) {
        TokenReviewStatus status = client.tokenReviews()
                .create(new TokenReviewBuilder()
                        .withNewSpec()
                        .withToken(token)
                        .endSpec()
                        .build())
                .getStatus();
        return Boolean.TRUE.equals(status.getAuthenticated())
                ? Optional.of(new Caller(
                        client, status.getUser().getUsername(), status.getUser().getGroups()))
                : Optional.empty();
    }

    /** Only members and administrators can read the Project; deploy tokens and a project's service accounts cannot. */
    boolean isMemberOf(String project) {
        return may("get", ApiGroup.GROUP, "projects", "", project);
    }

    boolean readsAllProjects() {
        return isMemberOf("");
    }

    String userName() {
        return UserNames.display(name);
    }

    /**
     * Returns the epoch second since which the caller's name is known to mean this person. An administrator can give a
     * revoked user's name to someone else. The name in a certificate, and one that comes from a wallet or the OIDC
     * provider, always means the same person.
     */
    long namedSince() {
        if (!name.startsWith(USER_ACCOUNT)) {
            return Long.MIN_VALUE;
        }
        ServiceAccount account = client.serviceAccounts()
                .inNamespace(UserNames.NAMESPACE)
                .withName(userName())
                .get();
        if (account == null) {
            return Long.MAX_VALUE;
        }
        return account.getMetadata().getLabels().containsKey(ConsoleNames.SUBJECT_LABEL)
                ? Long.MIN_VALUE
                : Instant.parse(account.getMetadata().getCreationTimestamp()).getEpochSecond();
    }

    void requireMemberOf(String project) {
        require(isMemberOf(project), "access the billing of the project '" + project + "'", ASK_OWNER);
    }

    /** Among members, only owners can grant roles. */
    void requireOwnerOf(String project) {
        require(
                may("create", "rbac.authorization.k8s.io", "rolebindings", project, ""),
                "change the billing of the project '" + project + "'",
                ASK_OWNER);
    }

    void requireMayGrantCredits() {
        require(
                may("create", ApiGroup.GROUP, "credits", "", ""),
                "grant credits and refunds",
                "ask the zone administrator");
    }

    private void require(boolean allowed, String action, String next) {
        if (!allowed) {
            throw new StateMeshException(BillingErrors.FORBIDDEN, "'" + userName() + "' may not " + action + ".", next);
        }
    }

    private boolean may(String verb, String group, String resource, String namespace, String object) {
        return Boolean.TRUE.equals(client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(name)
                        .withGroups(groups)
                        .withNewResourceAttributes()
                        .withGroup(group)
                        .withResource(resource)
                        .withVerb(verb)
                        .withNamespace(namespace)
                        .withName(object)
                        .endResourceAttributes()
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed());
    }
}
