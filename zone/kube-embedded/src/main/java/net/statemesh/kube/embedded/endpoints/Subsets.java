// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.machine.Ipv4Range;

/** Converts between EndpointSlices and the {@code subsets} of Endpoints. */
final class Subsets {

    private Subsets() {}

    /** Omits terminating pods that are not ready. */
    static ArrayNode of(List<ObjectNode> slices) {
        ArrayNode subsets = Json.array();
        for (ObjectNode slice : slices) {
            ObjectNode subset = Json.object();
            for (JsonNode endpoint : slice.path("endpoints")) {
                boolean ready = endpoint.at("/conditions/ready").asBoolean(true);
                if (ready || !endpoint.at("/conditions/terminating").asBoolean()) {
                    copy(
                            endpoint,
                            subset.withArrayProperty(ready ? "addresses" : "notReadyAddresses")
                                    .addObject()
                                    .put("ip", endpoint.at("/addresses/0").asText()));
                }
            }
            if (!subset.isEmpty()) {
                slice.path("ports")
                        .forEach(port -> subset.withArrayProperty("ports").add(unnamed(port.deepCopy())));
                subsets.add(subset);
            }
        }
        return subsets;
    }

    /** Returns a slice without metadata, omitting invalid IPv4 addresses and ports. */
    static ObjectNode slice(JsonNode subset) {
        ObjectNode slice = Json.object().put("addressType", "IPv4");
        ArrayNode endpoints = slice.putArray("endpoints");
        for (String list : List.of("addresses", "notReadyAddresses")) {
            for (JsonNode address : subset.path(list)) {
                Ipv4Range.parse(address.path("ip").asText())
                        .filter(one -> one.prefix() == Integer.SIZE && endpoints.size() < Slices.MAX_ENDPOINTS)
                        .ifPresent(one -> {
                            ObjectNode endpoint = endpoints.addObject();
                            endpoint.putArray("addresses").add(one.toString());
                            endpoint.putObject("conditions").put("ready", list.equals("addresses"));
                            copy(address, endpoint);
                        });
            }
        }
        ArrayNode ports = slice.putArray("ports");
        subset.path("ports")
                .valueStream()
                .filter(port ->
                        port.path("port").asInt() > 0 && port.path("port").asInt() <= Character.MAX_VALUE)
                .forEach(port -> ports.add(port.<ObjectNode>deepCopy()
                        .put("name", port.path("name").asText(""))));
        return slice;
    }

    private static void copy(JsonNode from, ObjectNode to) {
        Stream.of("hostname", "nodeName", "targetRef")
                .filter(from::has)
                .forEach(field -> to.set(field, from.get(field).deepCopy()));
    }

    private static ObjectNode unnamed(ObjectNode port) {
        return port.path("name").asText().isEmpty() ? port.without("name") : port;
    }
}
