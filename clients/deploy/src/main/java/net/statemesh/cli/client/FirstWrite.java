// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import net.statemesh.api.FieldManagers;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;

/**
 * Creates an object without overwriting one that appeared in the meantime, which a forced server-side apply would do.
 * The object's fields end up owned as if it had been applied, so that a later apply can remove them.
 */
public final class FirstWrite {
    private FirstWrite() {}

    /** Returns the stored object. Throws a {@link ClientErrors#CONFLICT} if the name is taken. */
    public static JsonNode create(ApiClient api, String collection, JsonNode object) {
        String path =
                collection + "/" + ApiPaths.encode(object.at("/metadata/name").asText());
        List<JsonNode> applied = managers(api.apply(path, object, true)).stream()
                .filter(FirstWrite::isApplyOfCli)
                .toList();
        String manager = FieldManagers.CLI + "-" + UUID.randomUUID();
        JsonNode created = created(api, collection, path, object, manager);
        Conflicts.retry(() -> handOver(api, path, manager, applied));
        return created;
    }

    /**
     * RBAC cannot limit a POST to one name, so a deploy token can create only by applying. Under a manager of its own
     * and without force, that apply changes no value that another client has written.
     */
    private static JsonNode created(ApiClient api, String collection, String path, JsonNode object, String manager) {
        try {
            return api.create(collection + "?fieldManager=" + manager, object);
        } catch (StateMeshException e) {
            if (!e.code().equals(ClientErrors.FORBIDDEN)) {
                throw e;
            }
            return api.applyUnforced(path, object, manager);
        }
    }

    /** Replaces the creating manager with the applying one, unless a later deploy has already applied the object. */
    private static JsonNode handOver(ApiClient api, String path, String creator, List<JsonNode> applied) {
        JsonNode live = api.get(path);
        List<JsonNode> managers = new ArrayList<>(managers(live));
        if (!managers.removeIf(entry -> entry.path("manager").asText().equals(creator))) {
            return live;
        }
        if (managers.stream().noneMatch(FirstWrite::isApplyOfCli)) {
            managers.addAll(applied);
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .<ObjectNode>set("resourceVersion", live.at("/metadata/resourceVersion"))
                .putArray("managedFields")
                .addAll(managers);
        return api.mergePatch(path, patch);
    }

    private static List<JsonNode> managers(JsonNode object) {
        return object.at("/metadata/managedFields").valueStream().toList();
    }

    /** Whether an entry of {@code managedFields} lists what {@link ApiClient#apply} has set. */
    public static boolean isApplyOfCli(JsonNode entry) {
        return entry.path("manager").asText().equals(FieldManagers.CLI)
                && entry.path("operation").asText().equals("Apply");
    }
}
