// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;
import net.statemesh.api.run.RunSpec;
import net.statemesh.api.run.RunStatus;
import net.statemesh.machine.Json;

/** The fields of a run that commands display. */
public record RunView(String name, String created, RunSpec spec, RunStatus status) {
    public static RunView of(JsonNode object) {
        return new RunView(
                object.at("/metadata/name").asText(),
                object.at("/metadata/creationTimestamp").asText(),
                Statuses.bind(object.path("spec"), RunSpec.class),
                object.has("status") ? Statuses.bind(object.path("status"), RunStatus.class) : RunStatus.NEW);
    }

    public String of() {
        return Objects.requireNonNullElse(spec.application(), Objects.requireNonNullElse(spec.image(), ""));
    }

    public String cause() {
        return Objects.requireNonNullElse(spec.cause(), "by hand");
    }

    public String why() {
        return Objects.requireNonNullElse(status.message(), "");
    }

    /** Returns the run as JSON, without its variables, which may be secret. */
    public ObjectNode document() {
        ObjectNode document = Json.object()
                .put("name", name)
                .put("application", spec.application())
                .put("image", spec.image())
                .put("cause", spec.cause())
                .put("created", created);
        spec.command().forEach(document.putArray("command")::add);
        return document.setAll(Json.<ObjectNode>tree(status));
    }
}
