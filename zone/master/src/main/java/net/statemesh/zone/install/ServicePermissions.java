// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.zone.exact.ServerSideApply;
import org.jspecify.annotations.Nullable;

/**
 * The permissions that the master needs in a project for which it runs a service, such as an object server. The master
 * binds them in that project only, so they give no access to the Secrets of other namespaces.
 */
public final class ServicePermissions {
    /** The name of the ClusterRole and of each RoleBinding. */
    public static final String NAME = "statemesh-project-services";

    private ServicePermissions() {}

    static ClusterRole role() {
        return Roles.clusterRole(
                NAME,
                Roles.rule("", "secrets", "get", "list", "create", "update", "delete"),
                Roles.rule("", "persistentvolumeclaims", "delete"),
                // to purge the volumes of deleted stores, and those of a virtual machine whose image was rejected
                Roles.rule(ApiGroup.GROUP, "volumes", "get", "patch"));
    }

    /** Reads a Secret of a project, and binds the role when that is first necessary. */
    public static @Nullable Secret secret(KubernetesClient master, String project, String name) {
        try {
            return master.secrets().inNamespace(project).withName(name).get();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            grant(master, project);
            return master.secrets().inNamespace(project).withName(name).get();
        }
    }

    /**
     * Binds the role to the master. The API server can still deny the next request, until its cache has the binding.
     */
    public static void grant(KubernetesClient master, String project) {
        RoleBinding binding = Roles.mastersBinding(project, NAME)
                .edit()
                .editMetadata()
                .addToLabels(Labels.MANAGED_BY, "statemesh")
                .endMetadata()
                .withNewRoleRef(Roles.RBAC, "ClusterRole", NAME)
                .build();
        master.resource(binding).patch(ServerSideApply.as(NAME), binding);
    }
}
