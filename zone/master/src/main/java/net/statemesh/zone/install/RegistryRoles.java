// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ImageRepository;

/** The roles of a zone that runs its own registry with a token service. */
public final class RegistryRoles {
    /** The common name in the token service's client certificate. */
    public static final String TOKEN_SERVICE_USER = "statemesh:registry-auth";

    /** A project binds it to the users or service accounts of another project to share its images with them. */
    public static final String IMAGE_PULLER = "statemesh-image-puller";

    private static final String TOKEN_SERVICE = "statemesh-registry-auth";
    private static final String PRUNER = "statemesh-image-pruner";

    private RegistryRoles() {}

    public static List<HasMetadata> all() {
        return List.of(
                Roles.clusterRole(
                        TOKEN_SERVICE,
                        Roles.rule("authentication.k8s.io", "tokenreviews", "create"),
                        Roles.rule("authorization.k8s.io", "subjectaccessreviews", "create"),
                        Roles.rule("", "pods", "get"),
                        Roles.rule(ApiGroup.GROUP, "projects", "get")),
                Roles.clusterRole(
                        PRUNER,
                        Roles.named(Roles.rule("", "configmaps", "list", "watch"), ImageRepository.PRUNE_REQUEST)),
                Roles.clusterBinding(PRUNER, Roles.group(SystemNames.MASTERS_GROUP)),
                Roles.clusterBinding(TOKEN_SERVICE, Roles.user(TOKEN_SERVICE_USER)),
                Roles.clusterRole(
                        IMAGE_PULLER, Roles.rule(ApiGroup.GROUP, ImageRepository.RESOURCE, ImageRepository.PULL)));
    }
}
