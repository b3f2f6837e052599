// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.wire.Json;
import org.jspecify.annotations.Nullable;

/**
 * The public settings that the controller shares with all storage services in a ConfigMap.
 *
 * @param installation names the data folder on each node, so that a reinstalled zone ignores old replicas
 * @param authority the CA certificate, in PEM
 */
record Bulletin(UUID installation, String authority, Directory directory) {
    /** The ConfigMap key, and the name of the file on each node. */
    static final String FILE = "directory.json";

    static Resource<ConfigMap> in(KubernetesClient client) {
        return client.configMaps().inNamespace(VolumeNames.KEY_NAMESPACE).withName(VolumeNames.DIRECTORY);
    }

    static Bulletin of(ConfigMap published) {
        return Json.read(published.getData().getOrDefault(FILE, "").getBytes(StandardCharsets.UTF_8), Bulletin.class);
    }

    ConfigMap toConfigMap(@Nullable String resourceVersion) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(VolumeNames.KEY_NAMESPACE)
                .withName(VolumeNames.DIRECTORY)
                .withResourceVersion(resourceVersion)
                .endMetadata()
                .addToData(FILE, new String(Json.bytes(this), StandardCharsets.UTF_8))
                .build();
    }

    /** Creates the first bulletin. Fails if volumes exist, because a new catalog would not know them. */
    static Bulletin first(KubernetesClient client, StorageAuthority authority, Directory directory) throws IOException {
        if (client.persistentVolumes().list().getItems().stream().anyMatch(VolumeNames::isOwn)) {
            throw new IOException(
                    "the zone has volumes, and its ConfigMap %1$s/%2$s is gone; each node that runs a storage service has a copy: kubectl -n %1$s create configmap %2$s --from-file %3$s/%4$s"
                            .formatted(
                                    VolumeNames.KEY_NAMESPACE, VolumeNames.DIRECTORY, StoragePlaces.DATA_FOLDER, FILE));
        }
        return new Bulletin(UUID.randomUUID(), authority.certificate(), directory);
    }
}
