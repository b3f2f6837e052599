// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import static net.statemesh.zone.install.Roles.COORDINATION;
import static net.statemesh.zone.install.Roles.FOLLOW;
import static net.statemesh.zone.install.Roles.account;
import static net.statemesh.zone.install.Roles.binding;
import static net.statemesh.zone.install.Roles.clusterBinding;
import static net.statemesh.zone.install.Roles.clusterRole;
import static net.statemesh.zone.install.Roles.group;
import static net.statemesh.zone.install.Roles.named;
import static net.statemesh.zone.install.Roles.role;
import static net.statemesh.zone.install.Roles.roleBinding;
import static net.statemesh.zone.install.Roles.rule;
import static net.statemesh.zone.install.Roles.serviceAccount;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.VolumeNames;

/** The permissions of the volume controller and the storage services. */
final class VolumeRoles {
    private static final String CERTIFICATES = "certificates.k8s.io";

    private VolumeRoles() {}

    /**
     * Returns the volume controller's roles. The only Secrets that it may read are the volume keys and each project's
     * credentials for backup buckets.
     */
    static List<HasMetadata> ofVolumeController() {
        String name = VolumeNames.KEY_NAMESPACE;
        return List.of(
                clusterRole(
                        name,
                        rule(ApiGroup.GROUP, "volumes", "list", "watch", "create", "update", "delete"),
                        rule(ApiGroup.GROUP, "volumes/status", "update"),
                        rule(ApiGroup.GROUP, "projects", "list", "watch"),
                        rule(ApiGroup.GROUP, "filesystems", "list", "watch", "create", "update"),
                        // to find the object server of a backup in the zone
                        rule(ApiGroup.GROUP, "buckets", "list"),
                        rule("", "pods", "list"),
                        rule("", "persistentvolumeclaims", "list", "watch", "update"),
                        rule("", "resourcequotas", "list", "watch", "create"),
                        named(rule("", "resourcequotas", "update", "delete"), SystemNames.SNAPSHOT_QUOTA),
                        rule("", "persistentvolumes", "list", "watch", "create", "update", "delete"),
                        rule(
                                "",
                                List.of("persistentvolumeclaims/status", "persistentvolumes/status"),
                                List.of("update")),
                        rule("", List.of("nodes"), FOLLOW),
                        rule("", "nodes/status", "patch"),
                        rule("storage.k8s.io", List.of("storageclasses"), FOLLOW),
                        named(rule("", "secrets", "get"), BackupAccess.SECRET),
                        named(rule("", "secrets", "get"), BackupAccess.RESTORE_SECRET)),
                binding(name, VolumeNames.CONTROLLER_GROUP),
                role(name, name, rule("", "secrets", "get", "list", "watch", "create", "delete")),
                roleBinding(name, name, group(VolumeNames.CONTROLLER_GROUP), serviceAccount(VolumeNames.CONTROLLER)));
    }

    /**
     * Returns the additional roles for a cluster. Storage services read the directory and request certificates. The
     * controller writes the directory and signs the certificates, but cannot create pods.
     */
    static List<HasMetadata> ofStoragePods() {
        String keys = VolumeNames.KEY_NAMESPACE;
        String services = VolumeNames.SERVICES;
        String controller = VolumeNames.CONTROLLER;
        String membership = controller + "-membership";
        String requests = "certificatesigningrequests";
        return List.of(
                account(services),
                clusterRole(services, rule(CERTIFICATES, requests, "create", "list", "watch")),
                clusterBinding(services, serviceAccount(services)),
                role(keys, services, named(rule("", List.of("configmaps"), FOLLOW), VolumeNames.DIRECTORY)),
                roleBinding(keys, services, serviceAccount(services)),
                account(controller),
                clusterRole(
                        membership,
                        rule(CERTIFICATES, requests, "get", "list", "watch"),
                        rule(CERTIFICATES, List.of(requests + "/approval", requests + "/status"), List.of("update")),
                        named(rule(CERTIFICATES, "signers", "approve", "sign"), VolumeNames.SIGNER)),
                clusterBinding(membership, serviceAccount(controller)),
                role(
                        keys,
                        membership,
                        rule("", "configmaps", "list", "watch", "create", "update"),
                        rule(COORDINATION, "leases", "get", "create", "patch")),
                roleBinding(keys, membership, serviceAccount(controller)),
                role(SystemNames.NAMESPACE, membership, rule("", List.of("pods"), FOLLOW)),
                roleBinding(SystemNames.NAMESPACE, membership, serviceAccount(controller)));
    }
}
