// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import net.statemesh.api.SystemNames;
import net.statemesh.api.volume.VolumeNames;

/**
 * The permissions of storage services that run as host services, in addition to those in {@link VolumeManifests#all}.
 */
final class HostStorageRoles {
    private static final String CERTIFICATES = "certificates.k8s.io";
    private static final String REQUESTS = "certificatesigningrequests";
    private static final String NAME = VolumeNames.CONTROLLER + "-membership";

    private HostStorageRoles() {}

    /** @param machinesConfigMap the ConfigMap in the zone's namespace that lists the control machines */
    static List<HasMetadata> all(String machinesConfigMap) {
        String keys = VolumeNames.KEY_NAMESPACE;
        return List.of(
                Roles.role(
                        keys,
                        VolumeNames.SERVICES,
                        Roles.named(Roles.rule("", List.of("configmaps"), Roles.FOLLOW), VolumeNames.DIRECTORY)),
                Roles.roleBinding(keys, VolumeNames.SERVICES, Roles.group("system:nodes")),
                Roles.clusterRole(
                        NAME,
                        Roles.rule("", List.of("pods"), Roles.FOLLOW),
                        Roles.rule(CERTIFICATES, REQUESTS, "create", "get", "list", "watch"),
                        Roles.rule(
                                CERTIFICATES, List.of(REQUESTS + "/approval", REQUESTS + "/status"), List.of("update")),
                        Roles.named(Roles.rule(CERTIFICATES, "signers", "approve", "sign"), VolumeNames.SIGNER)),
                Roles.clusterBinding(NAME, Roles.group(VolumeNames.CONTROLLER_GROUP)),
                Roles.role(
                        keys,
                        NAME,
                        Roles.rule("", "configmaps", "get", "list", "watch", "create", "update"),
                        Roles.rule("coordination.k8s.io", "leases", "get", "create", "patch")),
                Roles.roleBinding(keys, NAME, Roles.group(VolumeNames.CONTROLLER_GROUP)),
                Roles.role(
                        SystemNames.NAMESPACE,
                        NAME,
                        Roles.named(Roles.rule("", "configmaps", "get"), machinesConfigMap)),
                Roles.roleBinding(SystemNames.NAMESPACE, NAME, Roles.group(VolumeNames.CONTROLLER_GROUP)));
    }
}
