// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;

/** Applies the pod defaults that depend on other fields. Constant defaults are in the schema. */
final class PodDefaults {
    static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers", "ephemeralContainers");

    private PodDefaults() {}

    static void fillIn(ObjectNode pod) {
        fillInTemplate(pod);
        ObjectNode spec = Json.child(pod, "spec");
        spec.putIfAbsent("enableServiceLinks", spec.booleanNode(true));
        CONTAINER_LISTS.forEach(list -> spec.path(list).forEach(PodDefaults::requestLimits));
        if (spec.path("hostNetwork").asBoolean(false)) {
            hostPorts(spec);
        }
    }

    /**
     * Defaults a template. It omits derived requests and host ports, which would go stale when the template changes.
     */
    static void fillInTemplate(ObjectNode template) {
        ObjectNode spec = Json.child(template, "spec");
        for (String list : CONTAINER_LISTS) {
            for (JsonNode each : spec.path(list)) {
                if (each instanceof ObjectNode container) {
                    container(container);
                }
            }
        }
        for (JsonNode each : spec.path("volumes")) {
            if (each instanceof ObjectNode volume
                    && VolumeValidation.sources(volume).isEmpty()) {
                volume.putObject("emptyDir");
            }
        }
        String account = spec.path("serviceAccountName")
                .asText(spec.path("serviceAccount").asText(""));
        if (!account.isEmpty()) {
            spec.put("serviceAccountName", account).put("serviceAccount", account);
        }
    }

    private static void container(ObjectNode container) {
        String image = container.path("image").asText("");
        if (!container.has("imagePullPolicy") && !image.isEmpty()) {
            container.put("imagePullPolicy", isLatest(image) ? "Always" : "IfNotPresent");
        }
        for (String probe : List.of("livenessProbe", "readinessProbe", "startupProbe")) {
            JsonNode header = container.path(probe).path("httpGet").path("httpHeaders");
            if (header.isArray() && header.isEmpty()) {
                ((ObjectNode) container.path(probe).path("httpGet")).remove("httpHeaders");
            }
        }
    }

    private static void requestLimits(JsonNode container) {
        if (container.get("resources") instanceof ObjectNode resources
                && resources.path("limits") instanceof ObjectNode limits) {
            ObjectNode requests = Json.child(resources, "requests");
            limits.properties().forEach(each -> requests.putIfAbsent(each.getKey(), each.getValue()));
        }
    }

    /** Returns whether the tag is {@code latest}, explicitly or by default. */
    static boolean isLatest(String image) {
        if (image.contains("@")) {
            return false;
        }
        int colon = image.lastIndexOf(':');
        return colon <= image.lastIndexOf('/') || image.endsWith(":latest");
    }

    private static void hostPorts(ObjectNode spec) {
        for (JsonNode container : spec.path("containers")) {
            for (JsonNode port : container.path("ports")) {
                if (port instanceof ObjectNode each && !each.has("hostPort")) {
                    each.set("hostPort", each.path("containerPort"));
                }
            }
        }
    }
}
