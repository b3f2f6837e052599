// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.validation.DatabaseValidation;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.application.Databases;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.machine.Json;

/** Reads and changes the databases of a project. */
public record ProjectDatabases(ApiClient api, String project) {
    public Databases lookup() {
        return new Databases(api, project);
    }

    public ProjectVolumes volumes() {
        return new ProjectVolumes(api, project);
    }

    public List<DatabaseView> all() {
        List<DatabaseView> all =
                api.list(lookup().path()).stream().map(DatabaseView::new).toList();
        if (all.isEmpty()) {
            Projects.require(api, project);
        }
        return all;
    }

    public Optional<DatabaseView> byName(String name) {
        return lookup().byName(name).map(DatabaseView::new);
    }

    public DatabaseView find(String name) {
        return new DatabaseView(lookup().find(name));
    }

    public DatabaseView create(String name, ObjectNode spec) {
        ObjectNode database =
                Json.object().put("apiVersion", ApiGroup.API_VERSION).put("kind", "Database");
        database.putObject("metadata").put("name", name);
        return new DatabaseView(api.create(lookup().path(), database.set("spec", spec)));
    }

    /** Lets {@code change} edit a copy of the latest spec, again after each conflict. A null removes a field. */
    public DatabaseView change(String name, BiConsumer<DatabaseView, ObjectNode> change) {
        return Conflicts.retry(() -> {
            DatabaseView current = find(name);
            ObjectNode patch = Json.object();
            patch.putObject("metadata")
                    .set("resourceVersion", current.document().at("/metadata/resourceVersion"));
            patch.set("spec", current.document().path("spec").deepCopy());
            change.accept(current, patch.withObjectProperty("spec"));
            return new DatabaseView(api.mergePatch(lookup().path(name), patch));
        });
    }

    public void delete(String name, boolean withBackups) {
        // A flag that an earlier command or a manifest has set must not erase the backups.
        change(name, (_, spec) -> spec.put("deleteBackups", withBackups));
        api.delete(lookup().path(name));
    }

    public String secretPath(String name) {
        return ApiPaths.secrets(project) + "/" + ApiPaths.encode(name);
    }

    public Optional<String> secretEntry(String secret, String key) {
        return api.find(secretPath(secret))
                .map(found -> found.path("data").path(key).textValue())
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }

    public static DatabaseSpec validated(String name, JsonNode document) {
        DatabaseSpec spec = Json.standard().convertValue(document, DatabaseSpec.class);
        InvalidFields.requireNone(DatabaseErrors.INVALID, DatabaseValidation.check(name, spec));
        return spec;
    }
}
