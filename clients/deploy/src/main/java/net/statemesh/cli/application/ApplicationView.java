// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.machine.Json;

/**
 * The fields of an application that commands display. They are read from the JSON tree, because binding the whole
 * object would slow the startup of every listing.
 *
 * @param id empty until the master has assigned it
 * @param phase empty until the master has reconciled the application
 * @param created RFC 3339, UTC
 * @param object the API server's response
 */
public record ApplicationView(
        String name,
        String project,
        String id,
        String phase,
        int readyReplicas,
        int wantedReplicas,
        String image,
        List<String> urls,
        String reason,
        String created,
        JsonNode object) {

    public static ApplicationView of(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        JsonNode spec = object.path("spec");
        JsonNode status = object.path("status");
        List<String> urls = new ArrayList<>();
        status.path("urls").forEach(url -> urls.add(url.asText()));
        String reason = "";
        for (JsonNode condition : status.path("conditions")) {
            if (condition.path("type").asText().equals("Serving")) {
                reason = condition.path("reason").asText();
            }
        }

        return new ApplicationView(
                metadata.path("name").asText(),
                metadata.path("namespace").asText(),
                status.path("id").asText(),
                status.path("phase").asText(),
                status.path("readyReplicas").asInt(),
                wanted(object),
                spec.path("containers").path(0).path("image").asText(),
                List.copyOf(urls),
                reason,
                metadata.path("creationTimestamp").asText(),
                object);
    }

    /** Follows {@link Application#wantedReplicas}. */
    private static int wanted(JsonNode object) {
        JsonNode spec = object.path("spec");
        int given = spec.path("replicas").asInt(1);
        if (spec.path("stopped").asBoolean() || !spec.hasNonNull("autoscaling")) {
            return spec.path("stopped").asBoolean() ? 0 : given;
        }
        Application application = new Application();
        application
                .getMetadata()
                .setGeneration(object.at("/metadata/generation").asLong());
        application.setSpec(Statuses.spec(object));
        application.setStatus(Statuses.status(object));
        return application.wantedReplicas();
    }

    /**
     * Returns the phase for display: Pending if there is none yet, and Asleep if a request would wake the application.
     */
    public String phaseOrPending() {
        return phase.isEmpty() ? "Pending" : reason.equals(Reason.ASLEEP) ? Reason.ASLEEP : phase;
    }

    public String ready() {
        return readyReplicas + "/" + wantedReplicas;
    }

    /** Returns the first URL, or {@code -} if there is none. */
    public String url() {
        return urls.isEmpty() ? "-" : urls.getFirst();
    }

    public ObjectNode document() {
        ObjectNode document = Json.object();
        document.put("name", name);
        document.put("project", project);
        document.put("id", id);
        document.put("phase", phase.isEmpty() ? phaseOrPending() : phase);
        document.put("asleep", reason.equals(Reason.ASLEEP));
        document.put("readyReplicas", readyReplicas);
        document.put("replicas", wantedReplicas);
        document.put("image", image);
        if (urls.isEmpty()) {
            document.putNull("url");
        } else {
            document.put("url", urls.getFirst());
        }
        ArrayNode all = document.putArray("urls");
        urls.forEach(all::add);
        document.put("created", created);
        return document;
    }
}
