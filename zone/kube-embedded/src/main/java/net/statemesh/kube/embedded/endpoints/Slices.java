// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;

/** Computes the EndpointSlices of a Service from its pods, without side effects. */
final class Slices {
    /** Kubernetes' limit per slice. */
    static final int MAX_ENDPOINTS = 1000;

    static final String SERVICE_NAME = "kubernetes.io/service-name";
    static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    /** The upstream value, by which tools recognize generated slices. */
    static final String CONTROLLER = "endpointslice-controller.k8s.io";

    private static final String HEADLESS = "service.kubernetes.io/headless";

    private Slices() {}

    /**
     * Returns the slices, without names and UIDs.
     *
     * @param pods in a stable order, so that unchanged pods produce identical slices
     */
    static List<ObjectNode> of(JsonNode service, List<ObjectNode> pods) {
        // Pods whose named ports resolve differently need separate slices.
        Map<ArrayNode, List<ObjectNode>> byPorts = new LinkedHashMap<>();
        for (ObjectNode pod : pods) {
            if (isReachable(pod)) {
                byPorts.computeIfAbsent(ports(service, pod), ports -> new ArrayList<>())
                        .add(endpoint(service, pod));
            }
        }
        List<ObjectNode> slices = new ArrayList<>();
        byPorts.forEach((ports, endpoints) -> {
            for (int from = 0; from < endpoints.size(); from += MAX_ENDPOINTS) {
                slices.add(slice(
                        service, ports, endpoints.subList(from, Math.min(endpoints.size(), from + MAX_ENDPOINTS))));
            }
        });
        return slices;
    }

    private static ObjectNode slice(JsonNode service, ArrayNode ports, List<ObjectNode> endpoints) {
        ObjectNode slice = Json.object();
        belongsTo(slice, service).put(SERVICE_NAME, Meta.name(service)).put(MANAGED_BY, CONTROLLER);
        slice.put("addressType", "IPv4");
        slice.putArray("endpoints").addAll(endpoints);
        slice.set("ports", ports);
        return slice;
    }

    /** Makes the Service the object's owner and copies its labels. Returns the object's labels. */
    static ObjectNode belongsTo(ObjectNode object, JsonNode service) {
        ObjectNode metadata = Meta.of(object);
        ObjectNode labels = metadata.putObject("labels");
        if (Meta.labels(service) instanceof ObjectNode own) {
            labels.setAll(own.deepCopy());
        }

        if (Json.text(service, "spec", "clusterIP").equals("None")) {
            labels.put(HEADLESS, "");
        }
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Service")
                .put("name", Meta.name(service))
                .put("uid", Meta.uid(service))
                .put("controller", true)
                .put("blockOwnerDeletion", true);
        return labels;
    }

    /** Returns whether the pod has an IP address and has not terminated. */
    private static boolean isReachable(JsonNode pod) {
        String phase = Json.text(pod, "status", "phase");
        return !phase.equals("Succeeded")
                && !phase.equals("Failed")
                && !Json.text(pod, "status", "podIP").isEmpty();
    }

    private static ObjectNode endpoint(JsonNode service, JsonNode pod) {
        boolean serves = Json.at(pod, "status", "conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
        boolean always = Json.at(service, "spec", "publishNotReadyAddresses").asBoolean(false);
        ObjectNode endpoint = Json.object();
        endpoint.putArray("addresses").add(Json.text(pod, "status", "podIP"));
        endpoint.putObject("conditions")
                .put("ready", always || (serves && !Meta.deleting(pod)))
                .put("serving", serves)
                .put("terminating", Meta.deleting(pod));
        String hostname = Json.text(pod, "spec", "hostname");
        if (!hostname.isEmpty() && Json.text(pod, "spec", "subdomain").equals(Meta.name(service))) {
            endpoint.put("hostname", hostname);
        }
        endpoint.put("nodeName", Json.text(pod, "spec", "nodeName"));
        endpoint.putObject("targetRef")
                .put("kind", "Pod")
                .put("namespace", Meta.namespace(pod))
                .put("name", Meta.name(pod))
                .put("uid", Meta.uid(pod));
        return endpoint;
    }

    /** Resolves the Service's target ports for a pod, omitting names that the pod does not define. */
    private static ArrayNode ports(JsonNode service, JsonNode pod) {
        ArrayNode ports = Json.array();
        for (JsonNode port : Json.at(service, "spec", "ports")) {
            String protocol = port.path("protocol").asText("TCP");
            int number = number(port.path("targetPort"), protocol, pod);
            if (number > 0) {
                ObjectNode found = ports.addObject()
                        .put("name", port.path("name").asText(""))
                        .put("port", number)
                        .put("protocol", protocol);
                if (port.hasNonNull("appProtocol")) {
                    found.set("appProtocol", port.get("appProtocol"));
                }
            }
        }
        return ports;
    }

    private static int number(JsonNode target, String protocol, JsonNode pod) {
        if (target.isNumber()) {
            return target.asInt();
        }
        return Stream.of("containers", "initContainers")
                .flatMap(kind -> Json.at(pod, "spec", kind)
                        .valueStream()
                        .filter(container -> kind.equals("containers")
                                || container.path("restartPolicy").asText().equals("Always")))
                .flatMap(container -> container.path("ports").valueStream())
                .filter(port -> port.path("name").asText().equals(target.asText())
                        && port.path("protocol").asText("TCP").equals(protocol))
                .mapToInt(port -> port.path("containerPort").asInt())
                .findFirst()
                .orElse(0);
    }
}
