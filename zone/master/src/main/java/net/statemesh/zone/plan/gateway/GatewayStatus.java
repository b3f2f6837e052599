// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;

/** Computes the status of the zone's Gateways and classes. All Gateways share the zone's routers and ports. */
public final class GatewayStatus {
    private static final String LISTENERS_NOT_VALID = "ListenersNotValid";

    private GatewayStatus() {}

    public static JsonNode ofClass(JsonNode object, Instant now) {
        List<Finding> accepted = List.of(Finding.holding(Finding.ACCEPTED, "served by the zone's routers"));
        return JsonNodeFactory.instance
                .objectNode()
                .set("conditions", Finding.conditions(accepted, object, object.at("/status/conditions"), now));
    }

    public static JsonNode of(JsonNode gateway, List<RoutePlan> routes, ZoneSettings zone, Instant now) {
        return of(gateway, routes, zone, References.NONE, now);
    }

    /** The status of one of the zone's Gateways; {@code routes} are those that name it as a parent. */
    public static JsonNode of(
            JsonNode gateway, List<RoutePlan> routes, ZoneSettings zone, References references, Instant now) {
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.putArray("addresses").addObject().put("type", "Hostname").put("value", Hostnames.suffix(zone));
        String where = "served at " + zone.httpsUrl("*." + Hostnames.suffix(zone))
                + " with the zone's certificates, regardless of ports and certificateRefs; plain HTTP is redirected there";
        JsonNode listeners = gateway.at("/spec/listeners");
        List<Finding> findings = ofGateway(
                listeners
                        .valueStream()
                        .map(listener ->
                                ofListener(gateway, listener, references, where).getFirst())
                        .toList(),
                where);
        status.set("conditions", Finding.conditions(findings, gateway, gateway.at("/status/conditions"), now));
        String key = GatewayApi.namespace(gateway) + "/" + GatewayApi.name(gateway);
        ArrayNode entries = status.putArray("listeners");
        for (JsonNode listener : listeners) {
            String name = listener.path("name").asText();
            ObjectNode entry = entries.addObject().put("name", name).put("attachedRoutes", (int) routes.stream()
                    .filter(route -> route.listenersOf(key).contains(name))
                    .count());
            ArrayNode kinds = entry.putArray("supportedKinds");
            Attachment.kinds(listener)
                    .forEach(kind ->
                            kinds.addObject().put("group", GatewayApi.GROUP).put("kind", kind));
            JsonNode before = gateway.at("/status/listeners")
                    .valueStream()
                    .filter(old -> old.path("name").asText().equals(name))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
            entry.set(
                    "conditions",
                    Finding.conditions(
                            ofListener(gateway, listener, references, where), gateway, before.path("conditions"), now));
        }
        return status;
    }

    /** Combines the listeners' {@code Accepted} conditions. */
    private static List<Finding> ofGateway(List<Finding> listeners, String where) {
        String problems = listeners.stream()
                .filter(listener -> !listener.holds())
                .map(Finding::message)
                .distinct()
                .collect(Collectors.joining("; "));
        if (listeners.stream().noneMatch(Finding::holds)) {
            return unserved(
                    LISTENERS_NOT_VALID,
                    "the Gateway has no valid listener" + (problems.isEmpty() ? "" : ": " + problems));
        }
        Finding accepted = problems.isEmpty()
                ? Finding.holding(Finding.ACCEPTED, where)
                : new Finding(Finding.ACCEPTED, true, LISTENERS_NOT_VALID, where + "; " + problems);
        return List.of(accepted, Finding.holding(Finding.PROGRAMMED, where));
    }

    private static List<Finding> ofListener(JsonNode gateway, JsonNode listener, References references, String where) {
        if (!Attachment.speaksHttp(listener)) {
            return unserved(
                    "UnsupportedProtocol",
                    "the protocol is " + listener.path("protocol").asText()
                            + ", but must be HTTP or HTTPS; use the entrypoints of an Application for TCP, TLS and UDP");
        }
        try {
            ClientValidation.of(gateway, listener, references);
        } catch (Unsupported e) {
            Finding failure = e.asFinding(Finding.RESOLVED);
            return failure.reason().equals(Unsupported.VALUE)
                    ? unserved(Unsupported.VALUE, failure.message())
                    : Stream.concat(unserved("NoValidCACertificate", failure.message()).stream(), Stream.of(failure))
                            .toList();
        }
        Finding kinds = listener.at("/allowedRoutes/kinds").size()
                        > Attachment.kinds(listener).size()
                ? new Finding(
                        Finding.RESOLVED,
                        false,
                        "InvalidRouteKinds",
                        "the supported kinds are " + String.join(" and ", GatewayApi.ROUTES))
                : Finding.holding(Finding.RESOLVED, "all references are resolved");
        return List.of(Finding.holding(Finding.ACCEPTED, where), Finding.holding(Finding.PROGRAMMED, where), kinds);
    }

    private static List<Finding> unserved(String reason, String message) {
        return List.of(Finding.refused(reason, message), new Finding(Finding.PROGRAMMED, false, "Invalid", message));
    }
}
