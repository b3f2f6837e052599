// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.quota;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.rules.Quantity;

/** Computes one object's quota usage, in thousandths, by Kubernetes' rules. */
final class Usage {
    private static final BigInteger ONE = BigInteger.valueOf(1000);

    private Usage() {}

    /** Returns the usage by {@link QuotaNames#plain} name. */
    static Map<String, BigInteger> of(String resource, JsonNode object) {
        Map<String, BigInteger> usage = new TreeMap<>(Map.of(QuotaNames.COUNT + resource, ONE, resource, ONE));
        switch (resource) {
            case QuotaNames.PODS -> pod(object, usage);
            case QuotaNames.CLAIMS -> claim(object.path("spec"), usage);
            case "services" -> service(object.path("spec"), usage);
            default -> {}
        }
        return usage;
    }

    /** A terminated pod counts only toward {@code count/pods}. */
    private static void pod(JsonNode pod, Map<String, BigInteger> usage) {
        if (List.of("Succeeded", "Failed").contains(Json.text(pod, "status", "phase"))) {
            usage.remove(QuotaNames.PODS);
            return;
        }
        for (String kind : List.of("requests", "limits")) {
            Stream.concat(
                            Stream.of("cpu", "memory"),
                            containers(pod)
                                    .flatMap(container -> container
                                            .path("resources")
                                            .path(kind)
                                            .propertyStream()
                                            .map(Map.Entry::getKey)))
                    .distinct()
                    .forEach(resource -> usage.put(kind + "." + resource, sum(pod.path("spec"), kind, resource)));
        }
    }

    private static void claim(JsonNode spec, Map<String, BigInteger> usage) {
        BigInteger size = Quantity.milli(spec.at("/resources/requests/storage").asText());
        String ofClass = spec.path("storageClassName").asText("") + QuotaNames.OF_CLASS;
        usage.putAll(
                Map.of("requests.storage", size, ofClass + "requests.storage", size, ofClass + QuotaNames.CLAIMS, ONE));
    }

    private static void service(JsonNode spec, Map<String, BigInteger> usage) {
        long ports = spec.path("ports")
                .valueStream()
                .filter(port -> port.path("nodePort").asInt() > 0)
                .count();
        usage.put("services.nodeports", ONE.multiply(BigInteger.valueOf(ports)));
        usage.put("services.loadbalancers", spec.path("type").asText().equals("LoadBalancer") ? ONE : BigInteger.ZERO);
    }

    static Stream<JsonNode> containers(JsonNode pod) {
        return Stream.of("initContainers", "containers")
                .flatMap(list -> pod.path("spec").path(list).valueStream());
    }

    /**
     * Returns the larger of the running total (containers and sidecars) and the startup peak (an init container and the
     * sidecars before it), plus the pod overhead.
     */
    static BigInteger sum(JsonNode spec, String kind, String resource) {
        BigInteger sidecars = BigInteger.ZERO;
        BigInteger mostAtStart = BigInteger.ZERO;
        for (JsonNode container : spec.path("initContainers")) {
            BigInteger own = amount(container, kind, resource);
            mostAtStart = mostAtStart.max(sidecars.add(own));
            if (container.path("restartPolicy").asText("").equals("Always")) {
                sidecars = sidecars.add(own);
            }
        }
        BigInteger running = sidecars;
        for (JsonNode container : spec.path("containers")) {
            running = running.add(amount(container, kind, resource));
        }
        BigInteger most = running.max(mostAtStart);
        boolean unlimited = kind.equals("limits") && most.signum() == 0;
        return unlimited
                ? most
                : most.add(Quantity.milli(spec.path("overhead").path(resource).asText("0")));
    }

    /**
     * Returns whether every non-init container specifies the amount. Only CPU and memory require this, because
     * containers use them even without a request.
     */
    static boolean everyContainerSpecifies(JsonNode pod, String name) {
        String[] parts = QuotaNames.plain(name).split("\\.", 2);
        if (parts.length < 2 || !List.of("cpu", "memory").contains(parts[1])) {
            return true;
        }
        for (JsonNode container : pod.path("spec").path("containers")) {
            if (!container.path("resources").path(parts[0]).has(parts[1])) {
                return false;
            }
        }
        return true;
    }

    private static BigInteger amount(JsonNode container, String kind, String resource) {
        return Quantity.milli(
                container.path("resources").path(kind).path(resource).asText("0"));
    }
}
