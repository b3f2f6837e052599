// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.machine.Json;

/** One of the two Secrets in which a project stores bucket credentials; see {@link BackupAccess}. */
public record StoredCredentials(ProjectVolumes volumes, String secret) {
    public static StoredCredentials ofBackups(ProjectVolumes volumes) {
        return new StoredCredentials(volumes, BackupAccess.SECRET);
    }

    public static StoredCredentials ofRestores(ProjectVolumes volumes) {
        return new StoredCredentials(volumes, BackupAccess.RESTORE_SECRET);
    }

    /** An entry that is not valid JSON counts as absent, so that new credentials can replace it. */
    public Optional<BackupAccess> find(String key) {
        Optional<JsonNode> entry =
                volumes.api().find(path()).map(found -> found.path("data").get(key));
        try {
            return entry.isEmpty()
                    ? Optional.empty()
                    : Optional.ofNullable(Json.tolerant()
                            .readValue(Base64.getDecoder().decode(entry.get().asText()), BackupAccess.class));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    public void put(String key, BackupAccess access) {
        createIfMissing();
        ObjectNode patch = Json.object();
        patch.putObject("data").put(key, Json.tree(access).toString().getBytes(StandardCharsets.UTF_8));
        volumes.api().mergePatch(path(), patch);
    }

    public void removeIf(Predicate<String> isUnwanted) {
        List<String> keys = volumes.api().find(path()).stream()
                .flatMap(found -> found.path("data").propertyStream())
                .map(Map.Entry::getKey)
                .filter(isUnwanted)
                .toList();
        if (!keys.isEmpty()) {
            ObjectNode patch = Json.object();
            keys.forEach(patch.putObject("data")::putNull);
            volumes.api().mergePatch(path(), patch);
        }
    }

    private void createIfMissing() {
        if (volumes.api().find(path()).isPresent()) {
            return;
        }
        ObjectNode empty = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        empty.putObject("metadata").put("name", secret);
        try {
            volumes.api().create(ApiPaths.secrets(volumes.project()), empty);
        } catch (StateMeshException e) {
            // Another command may have created it meanwhile.
            if (volumes.api().find(path()).isEmpty()) {
                throw e;
            }
        }
    }

    private String path() {
        return ApiPaths.secrets(volumes.project()) + "/" + secret;
    }
}
