// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ReleaseStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.machine.Json;

/** Binds the JSON trees of specs and statuses to their Java types. */
public final class Statuses {
    private Statuses() {}

    public static ApplicationStatus status(JsonNode object) {
        JsonNode status = object.path("status");
        return status.isObject() ? bind(status, ApplicationStatus.class) : ApplicationStatus.NONE;
    }

    public static ApplicationSpec spec(JsonNode object) {
        return bind(object.path("spec"), ApplicationSpec.class);
    }

    public static ApplicationSpec template(JsonNode release) {
        return bind(release.at("/spec/template"), ApplicationSpec.class);
    }

    static ReleaseStatus releaseStatus(JsonNode release) {
        JsonNode status = release.path("status");
        return status.isObject()
                ? bind(status, ReleaseStatus.class)
                : ReleaseStatus.startedAt(
                        release.at("/metadata/creationTimestamp").asText());
    }

    public static JsonNode tree(ApplicationSpec spec) {
        return Json.tree(spec);
    }

    public static <T> T bind(JsonNode node, Class<T> type) {
        try {
            return Json.standard().treeToValue(node, type);
        } catch (JsonProcessingException e) {
            throw new StateMeshException(
                    ClientErrors.SERVER,
                    "The zone sent an object that this version of statemesh cannot read.",
                    List.of(String.valueOf(e.getOriginalMessage())),
                    List.of("use the version of statemesh that the zone runs"),
                    e);
        }
    }
}
