// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.api.Annotations;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.machine.Json;

/**
 * A Kubernetes Event, reduced to the fields that commands display.
 *
 * @param about the name of the involved object
 * @param actor the component or user that caused it, or empty
 * @param time its last occurrence, in RFC 3339 and UTC
 */
record EventView(String time, String about, String reason, String message, String actor, int count, boolean warning) {

    /** Returns the Events of the named objects and of the application's past and present replicas, oldest first. */
    static List<EventView> of(ApiClient api, String project, Set<String> names, ApplicationView application) {
        String replicas = application.name() + "-" + application.id() + "-";
        return of(
                api,
                project,
                name -> names.contains(name) || (!application.id().isEmpty() && name.startsWith(replicas)));
    }

    /** Returns the Events of the objects with matching names, oldest first, or none if listing is forbidden. */
    static List<EventView> of(ApiClient api, String project, Predicate<String> isWanted) {
        return api.listIfAllowed(ApiPaths.events(project)).stream()
                .map(EventView::of)
                .filter(event -> isWanted.test(event.about()))
                .sorted(Comparator.comparing(EventView::time))
                .toList();
    }

    private static EventView of(JsonNode event) {
        String time = event.path("lastTimestamp").asText("");
        if (time.isEmpty() || time.equals("null")) {
            time = event.path("eventTime").asText("");
        }
        if (time.isEmpty() || time.equals("null")) {
            time = event.at("/metadata/creationTimestamp").asText("");
        }
        String actor = event.at("/metadata/annotations").path(Annotations.ACTOR).asText("");
        if (actor.isEmpty()) {
            actor = event.at("/source/component")
                    .asText(event.path("reportingComponent").asText(""));
        }
        return new EventView(
                time,
                event.at("/involvedObject/name").asText(),
                event.path("reason").asText(),
                event.path("message").asText(),
                actor,
                Math.max(1, event.path("count").asInt(1)),
                event.path("type").asText().equals("Warning"));
    }

    ObjectNode document() {
        ObjectNode document = Json.object();
        document.put("time", time).put("about", about).put("reason", reason).put("message", message);
        return document.put("actor", actor).put("count", count).put("warning", warning);
    }
}
