// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.fasterxml.jackson.databind.JsonNode;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.access.Logins;

/** The kinds of objects that give access or that use it, in the order in which a restore changes them. */
enum AccessKind {
    /** It comes first, because the users to block are known only while their accounts exist. */
    SIGN_IN("", "v1", "configmaps", "fieldSelector=metadata.name%3D" + SignInSettings.NAME),
    PROJECT(ApiGroup.GROUP, ApiGroup.VERSION, "projects", ""),
    IMAGE_ROLE("rbac.authorization.k8s.io", "v1", "roles", ""),
    ROLE_BINDING("rbac.authorization.k8s.io", "v1", "rolebindings", ""),
    CLUSTER_ROLE_BINDING("rbac.authorization.k8s.io", "v1", "clusterrolebindings", ""),
    LOGIN_OR_INVITATION("", "v1", "secrets", "labelSelector=" + Logins.EXPIRES),
    TOKEN_SECRET("", "v1", "secrets", "fieldSelector=type%3D" + AccessKind.TOKEN_TYPE),
    ACCOUNT("", "v1", "serviceaccounts", ""),
    BUCKET(ApiGroup.GROUP, ApiGroup.VERSION, "buckets", ""),
    DATABASE(ApiGroup.GROUP, ApiGroup.VERSION, "databases", ""),
    APPLICATION(ApiGroup.GROUP, ApiGroup.VERSION, "applications", ""),
    VIRTUAL_MACHINE(ApiGroup.GROUP, ApiGroup.VERSION, "virtualmachines", ""),
    SECRET("", "v1", "secrets", ""),
    FILE_SYSTEM(ApiGroup.GROUP, ApiGroup.VERSION, "filesystems", ""),
    CLAIM("", "v1", "persistentvolumeclaims", ""),
    POD("", "v1", "pods", "");

    private static final String TOKEN_TYPE = "kubernetes.io/service-account-token";

    private final String group;
    private final String version;
    private final String plural;
    private final String query;

    AccessKind(String group, String version, String plural, String query) {
        this.group = group;
        this.version = version;
        this.plural = plural;
        this.query = query;
    }

    String plural() {
        return plural;
    }

    /** The name of the resource in the embedded API server's store. */
    String resource() {
        return group.isEmpty() ? plural : plural + "." + group;
    }

    /** @param namespace empty for all namespaces, or for a cluster-scoped kind */
    String collection(String namespace) {
        return (group.isEmpty() ? "/api/" : "/apis/" + group + "/") + version
                + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/" + plural;
    }

    /** Returns a path whose list has at least the objects that this kind {@linkplain #includes includes}. */
    String listPath() {
        return collection("") + (query.isEmpty() ? "" : "?" + query);
    }

    boolean includes(JsonNode object) {
        String namespace = AccessObjects.namespace(object);
        return switch (this) {
            case SIGN_IN ->
                namespace.equals(UserNames.NAMESPACE)
                        && AccessObjects.name(object).equals(SignInSettings.NAME);
            case LOGIN_OR_INVITATION ->
                (namespace.equals(UserNames.NAMESPACE) || namespace.equals(SystemNames.NAMESPACE))
                        && object.at("/metadata/labels").has(Logins.EXPIRES);
            case TOKEN_SECRET -> object.path("type").asText().equals(TOKEN_TYPE);
            case SECRET -> !TOKEN_SECRET.includes(object);
            case IMAGE_ROLE ->
                object.findValues("resources").stream()
                        .flatMap(JsonNode::valueStream)
                        .anyMatch(resource -> resource.asText().equals(ImageRepository.RESOURCE));
            default -> true;
        };
    }
}
