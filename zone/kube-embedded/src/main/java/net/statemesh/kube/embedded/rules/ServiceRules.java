// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates Services. Without a cluster IP range, Services default to headless. */
public final class ServiceRules implements KindRules {
    private static final List<String> TYPES = List.of("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
    private static final List<String> AFFINITIES = List.of("ClientIP", "None");
    private static final String EXTERNAL = "ExternalName";
    private static final String NONE = "None";
    private static final int MAX_PORT = 65_535;
    private static final int MAX_AFFINITY_SECONDS = 86_400;
    private static final int AFFINITY_SECONDS = 10_800;

    private final boolean haveAddresses;

    public ServiceRules(boolean haveAddresses) {
        this.haveAddresses = haveAddresses;
    }

    public static boolean hasNodePorts(JsonNode spec) {
        return List.of("NodePort", "LoadBalancer").contains(spec.path("type").asText());
    }

    @Override
    public void fillIn(ObjectNode object) {
        ObjectNode spec = Json.child(object, "spec");
        for (JsonNode port : spec.path("ports")) {
            if (port instanceof ObjectNode each && !each.has("targetPort") && each.has("port")) {
                each.set("targetPort", each.get("port"));
            }
        }
        if (spec.path("sessionAffinity").asText().equals("ClientIP")) {
            ObjectNode client = Json.child(Json.child(spec, "sessionAffinityConfig"), "clientIP");
            if (!client.has("timeoutSeconds")) {
                client.put("timeoutSeconds", AFFINITY_SECONDS);
            }
        }
        if (spec.path("type").asText().equals(EXTERNAL)) {
            return;
        }
        if (!haveAddresses && spec.path("clusterIP").asText("").isEmpty()) {
            spec.put("clusterIP", NONE);
        }
        if (spec.path("clusterIPs").isEmpty()
                && !spec.path("clusterIP").asText("").isEmpty()) {
            spec.putArray("clusterIPs").add(spec.get("clusterIP"));
        }
    }

    @Override
    public List<String> warnings(ObjectNode object) {
        JsonNode spec = object.path("spec");
        List<String> warnings = new ArrayList<>();
        if (spec.path("type").asText().equals("LoadBalancer")) {
            warnings.add(
                    "spec.type: this zone has no load balancers, so the Service never gets an external address; use ClusterIP with an Ingress to get a URL");
        }
        if (hasNodePorts(spec)
                && spec.path("ports")
                        .valueStream()
                        .anyMatch(port -> !port.path("protocol").asText("TCP").equals("TCP"))) {
            warnings.add("spec.ports: node ports forward only TCP; other protocols work at the Service's clusterIP");
        }
        if (!spec.path("externalIPs").isEmpty()) {
            warnings.add(
                    "spec.externalIPs: these addresses are not routed to the Service; use an Ingress, or the type NodePort");
        }
        return warnings;
    }

    @Override
    public void validate(ObjectNode object, List<Cause> causes) {
        JsonNode spec = object.path("spec");
        String type = spec.path("type").asText("");
        if (!TYPES.contains(type)) {
            causes.add(Cause.notSupported("spec.type", type, TYPES));
        }
        if (type.equals("NodePort")
                && haveAddresses
                && spec.path("clusterIP").asText().equals(NONE)) {
            causes.add(Cause.invalidText("spec.clusterIPs[0]", NONE, "may not be set to 'None' for NodePort services"));
        }
        if (type.equals("NodePort") && !haveAddresses) {
            causes.add(Cause.invalidText(
                    "spec.type",
                    type,
                    "the nodes of this zone open no ports for Services; use ClusterIP, and deploy an application to get a"
                            + " URL"));
        }
        String affinity = spec.path("sessionAffinity").asText(NONE);
        if (!AFFINITIES.contains(affinity)) {
            causes.add(Cause.notSupported("spec.sessionAffinity", affinity, AFFINITIES));
        }
        long seconds = Json.at(spec, "sessionAffinityConfig", "clientIP", "timeoutSeconds")
                .asLong(AFFINITY_SECONDS);
        if (affinity.equals("ClientIP") && (seconds < 1 || seconds > MAX_AFFINITY_SECONDS)) {
            causes.add(Cause.invalid(
                    "spec.sessionAffinityConfig.clientIP.timeoutSeconds",
                    Long.toString(seconds),
                    "must be greater than 0 and less than or equal to " + MAX_AFFINITY_SECONDS));
        }
        if (haveAddresses
                && !type.equals(EXTERNAL)
                && !spec.path("clusterIP").asText().equals(NONE)
                && spec.path("ports").isEmpty()) {
            causes.add(Cause.required("spec.ports", ""));
        }
        if (type.equals(EXTERNAL) && spec.path("externalName").asText("").isEmpty()) {
            causes.add(Cause.required("spec.externalName", ""));
        }
        JsonNode ports = spec.path("ports");
        Set<String> names = new HashSet<>();
        Set<String> nodePorts = new HashSet<>();
        for (int i = 0; i < ports.size(); i++) {
            String at = "spec.ports[" + i + "]";
            long number = ports.get(i).path("port").asLong(0);
            if (number < 1 || number > MAX_PORT) {
                causes.add(
                        Cause.invalid(at + ".port", Long.toString(number), "must be between 1 and 65535, inclusive"));
            }
            int nodePort = ports.get(i).path("nodePort").asInt();
            if (nodePort != 0 && !hasNodePorts(spec)) {
                causes.add(Cause.forbidden(at + ".nodePort", "may not be used when `type` is '" + type + "'"));
            } else if (nodePort != 0
                    && !nodePorts.add(nodePort + ports.get(i).path("protocol").asText())) {
                causes.add(Cause.duplicate(at + ".nodePort", Integer.toString(nodePort)));
            }
            String name = ports.get(i).path("name").asText("");
            if (name.isEmpty() && ports.size() > 1) {
                causes.add(Cause.required(at + ".name", ""));
            } else if (!name.isEmpty() && !names.add(name)) {
                causes.add(Cause.duplicate(at + ".name", '"' + name + '"'));
            }
        }
    }

    @Override
    public void prepareUpdate(ObjectNode next, ObjectNode before) {
        ObjectNode spec = Json.child(next, "spec");
        keepNodePorts(spec, before.path("spec"));
        boolean wasExternal = Json.text(before, "spec", "type").equals(EXTERNAL);
        if (spec.path("type").asText().equals(EXTERNAL)) {
            if (!wasExternal) {
                spec.remove(List.of("clusterIP", "clusterIPs"));
            }
            return;
        }
        if (spec.path("clusterIP").asText("").isEmpty()) {
            spec.remove("clusterIP"); // Helm charts often send an empty clusterIP on every upgrade.
        }
        if (!wasExternal && !before.path("spec").has("clusterIP") && !spec.has("clusterIP")) {
            spec.put("clusterIP", NONE); // The Service was created without a cluster IP.
        }
        for (String field : List.of("clusterIP", "clusterIPs")) {
            if (!spec.has(field) && before.path("spec").has(field)) {
                spec.set(field, before.path("spec").get(field));
            }
        }
    }

    /** Keeps allocated node ports that an update omits, and drops them if the new type has none. */
    private static void keepNodePorts(JsonNode spec, JsonNode before) {
        Set<JsonNode> named = spec.path("ports")
                .valueStream()
                .map(port -> port.path("nodePort"))
                .collect(Collectors.toSet());
        for (JsonNode each : spec.path("ports")) {
            JsonNode had = before.path("ports")
                    .valueStream()
                    .filter(old ->
                            old.path("name").asText("").equals(each.path("name").asText("")))
                    .map(old -> old.path("nodePort"))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
            if (each instanceof ObjectNode port && had.asInt() != 0 && hasNodePorts(before)) {
                if (!hasNodePorts(spec) && had.equals(port.path("nodePort"))) {
                    port.remove("nodePort");
                } else if (hasNodePorts(spec) && port.path("nodePort").asInt() == 0 && !named.contains(had)) {
                    port.set("nodePort", had);
                }
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {
        String had = Json.text(before, "spec", "clusterIP");
        String has = Json.text(next, "spec", "clusterIP");
        if (haveAddresses && !had.isEmpty() && !has.isEmpty() && !has.equals(had)) {
            causes.add(Cause.invalidText("spec.clusterIPs[0]", has, "may not change once set"));
        }
    }
}
