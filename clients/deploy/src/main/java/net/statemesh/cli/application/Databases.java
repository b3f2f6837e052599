// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.text.Nearest;

/** Finds the Database objects of a project. */
public record Databases(ApiClient api, String project) {
    public String path() {
        return "/apis/" + ApiGroup.API_VERSION + "/namespaces/" + ApiPaths.encode(project) + "/databases";
    }

    public String path(String name) {
        return path() + "/" + ApiPaths.encode(name);
    }

    public Optional<JsonNode> byName(String name) {
        return Hostnames.isDnsName(name) ? api.find(path(name)) : Optional.empty();
    }

    /** Throws if the database does not exist. */
    public JsonNode find(String name) {
        return byName(name).orElseThrow(() -> unknown(name));
    }

    public StateMeshException unknown(String name) {
        List<String> names = api.listIfAllowed(path()).stream()
                .map(database -> database.at("/metadata/name").asText())
                .toList();
        return new StateMeshException(
                DatabaseErrors.NOT_FOUND,
                "Project '" + project + "' has no database '" + name + "'.",
                Nearest.didYouMean(name, names),
                List.of("statemesh databases list"));
    }
}
