// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;

/** The status of the zone's Gateways and their classes. All of them are the same routers, at the zone's own ports. */
public final class GatewayStatus {
    private GatewayStatus() {}

    public static JsonNode ofClass(JsonNode object, Instant now) {
        List<Finding> accepted = List.of(Finding.holding(Finding.ACCEPTED, "served by the zone's routers"));
        return JsonNodeFactory.instance
                .objectNode()
                .set("conditions", Finding.conditions(accepted, object, object.at("/status/conditions"), now));
    }

    /** Of one of the zone's; {@code routes} are those that name it. */
    public static JsonNode of(JsonNode gateway, List<RoutePlan> routes, ZoneSettings zone, Instant now) {
        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.putArray("addresses").addObject().put("type", "Hostname").put("value", Hostnames.suffix(zone));
        String where = "served at " + zone.httpsUrl("*." + Hostnames.suffix(zone))
                + " with the zone's certificates, whatever ports and certificateRefs say; plain HTTP is redirected there";
        JsonNode listeners = gateway.at("/spec/listeners");
        List<Finding> findings = listeners.valueStream().anyMatch(Attachment::speaksHttp)
                ? List.of(Finding.holding(Finding.ACCEPTED, where), Finding.holding(Finding.PROGRAMMED, where))
                : unserved("ListenersNotValid", "no listener has the protocol HTTP or HTTPS");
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
                    Finding.conditions(ofListener(listener, where), gateway, before.path("conditions"), now));
        }
        return status;
    }

    private static List<Finding> ofListener(JsonNode listener, String where) {
        if (!Attachment.speaksHttp(listener)) {
            return unserved(
                    "UnsupportedProtocol",
                    "the protocol is " + listener.path("protocol").asText()
                            + ": accepted are HTTP and HTTPS; TCP, TLS and UDP are entrypoints of an Application");
        }
        Finding kinds = listener.at("/allowedRoutes/kinds").size()
                        > Attachment.kinds(listener).size()
                ? new Finding(
                        Finding.RESOLVED,
                        false,
                        "InvalidRouteKinds",
                        "accepted are " + String.join(" and ", GatewayApi.ROUTES))
                : Finding.holding(Finding.RESOLVED, "its kinds of routes are served");
        return List.of(Finding.holding(Finding.ACCEPTED, where), Finding.holding(Finding.PROGRAMMED, where), kinds);
    }

    private static List<Finding> unserved(String reason, String message) {
        return List.of(Finding.refused(reason, message), new Finding(Finding.PROGRAMMED, false, "Invalid", message));
    }
}
