// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.Json;
import net.statemesh.zone.plan.LabelSelectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of one item of a route's {@code parentRefs}.
 *
 * @param listeners those that accept the route
 * @param namedHosts the hostnames of the selected listeners, if they reject the route
 * @param refusal why no listener accepts the route
 */
record Attachment(
        List<Listener> listeners,
        List<String> namedHosts,
        @Nullable Finding refusal) {
    /**
     * A listener that accepts the route.
     *
     * @param hosts the intersection of its and the route's hostnames; an empty string stands for a generated name
     */
    record Listener(JsonNode gateway, JsonNode spec, List<String> hosts) {
        String name() {
            return spec.path("name").asText();
        }

        boolean isHttps() {
            return spec.path("protocol").asText().equals("HTTPS");
        }
    }

    /** Attaches a route, given the labels of its namespace. */
    static Attachment of(JsonNode route, JsonNode parent, JsonNode gateway, Map<String, String> labels) {
        List<JsonNode> named = gateway.at("/spec/listeners")
                .valueStream()
                .filter(listener -> isSameOrUnset(parent.path("sectionName"), listener.path("name"))
                        && isSameOrUnset(parent.path("port"), listener.path("port")))
                .toList();
        if (named.isEmpty()) {
            return refused(
                    gateway.at("/spec/listeners").valueStream().toList(),
                    "NoMatchingParent",
                    "the Gateway has no listener with that sectionName and port");
        }
        List<JsonNode> open = named.stream()
                .filter(listener ->
                        kinds(listener).contains(GatewayApi.kind(route)) && admits(listener, gateway, route, labels))
                .toList();
        if (open.isEmpty()) {
            return refused(
                    named,
                    "NotAllowedByListeners",
                    "no HTTP or HTTPS listener allows routes of this kind from this namespace; see the Gateway's allowedRoutes");
        }
        List<Listener> taking = open.stream()
                .map(listener -> new Listener(gateway, listener, hosts(route, listener)))
                .filter(listener -> !listener.hosts().isEmpty())
                .toList();
        return taking.isEmpty()
                ? refused(
                        open,
                        "NoMatchingListenerHostname",
                        "no hostname of the route matches the hostname of a listener")
                : new Attachment(taking, List.of(), null);
    }

    private static Attachment refused(List<JsonNode> selected, String reason, String message) {
        List<String> hosts = selected.stream()
                .map(listener -> listener.path("hostname").asText())
                .filter(host -> !host.isEmpty())
                .toList();
        return new Attachment(List.of(), hosts, Finding.refused(reason, message));
    }

    private static boolean isSameOrUnset(JsonNode wanted, JsonNode found) {
        return wanted.isMissingNode() || wanted.asText().equals(found.asText());
    }

    static boolean speaksHttp(JsonNode listener) {
        return List.of("HTTP", "HTTPS").contains(listener.path("protocol").asText());
    }

    /** Returns the route kinds that the listener accepts. */
    static List<String> kinds(JsonNode listener) {
        JsonNode allowed = listener.at("/allowedRoutes/kinds");
        return GatewayApi.ROUTES.stream()
                .filter(kind -> speaksHttp(listener)
                        && (allowed.isEmpty()
                                || allowed.valueStream()
                                        .anyMatch(each -> GatewayApi.kind(each).equals(kind))))
                .toList();
    }

    private static boolean admits(JsonNode listener, JsonNode gateway, JsonNode route, Map<String, String> labels) {
        JsonNode namespaces = listener.at("/allowedRoutes/namespaces");
        return switch (namespaces.path("from").asText("Same")) {
            case "All" -> true;
            case "Same" -> GatewayApi.namespace(gateway).equals(GatewayApi.namespace(route));
            case "Selector" ->
                namespaces.has("selector")
                        && LabelSelectors.matches(
                                Json.standard().convertValue(namespaces.path("selector"), LabelSelector.class), labels);
            default -> false;
        };
    }

    private static List<String> hosts(JsonNode route, JsonNode listener) {
        String offered = listener.path("hostname").asText();
        JsonNode wanted = route.at("/spec/hostnames");
        if (wanted.isEmpty()) {
            return List.of(offered.startsWith("*") ? "" : offered);
        }
        return wanted.valueStream()
                .map(JsonNode::asText)
                .filter(host -> offered.isEmpty() || covers(offered, host) || covers(host, offered))
                .map(host -> offered.isEmpty() || covers(offered, host) ? host : offered)
                .toList();
    }

    private static boolean covers(String pattern, String host) {
        return pattern.equals(host) || (pattern.startsWith("*.") && host.endsWith(pattern.substring(1)));
    }
}
