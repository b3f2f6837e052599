// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.watch.CreditCheck;

/** What a node reads about its own work, and how it stops working, with its own credentials. */
record NodeWork(ApiClient api, String node) {
    private static final String DRAINER = "its operator, because the zone has not paid";

    /** Returns the least that the node's ready replicas earn for its owner per hour, at the lowest prices that the zone may apply. */
    long leastHourlyMicros() {
        PriceList list = prices();
        Prices floor = new Prices(Meter.PRICED.stream().collect(Collectors.toMap(meter -> meter, _ -> 0L)))
                .atLeastFloorOf(list.cap());
        Reservation size = api.list(ApiPaths.podsOn(node)).stream()
                .filter(NodeWork::isBilled)
                .map(pod -> Reservation.requestedBy(Serialization.unmarshal(pod.toString(), Pod.class)))
                .reduce(Reservation.NONE, Reservation::plus);
        return floor.hourlyMicros(size) * (PriceList.BASIS_POINTS - list.feeBasisPoints()) / PriceList.BASIS_POINTS;
    }

    /** Tells the check which of the node's earnings the zone may withhold or return to customers. */
    void excuse(CreditCheck check, long creditedMicros) {
        Node own = Serialization.unmarshal(api.get(ApiPaths.node(node)).toString(), Node.class);
        if (!NodeStanding.serves(own)) {
            check.restart();
        } else if (prices().holdback().percent(TrustTier.of(own)) > 0) {
            check.allowFallTo(creditedMicros);
        }
    }

    private PriceList prices() {
        JsonNode data = api.get("/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps/" + PriceList.NAME)
                .path("data");
        return PriceList.of(data.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().asText())));
    }

    /** Asks the zone to move all replicas away, and returns false if it does that already. */
    boolean drain() {
        NodeUse use = NodeUse.ignoringPause(api.get(ApiPaths.node(node)));
        if (!use.drainedBy().isEmpty()) {
            return false;
        }
        ObjectNode patch = Json.object();
        patch.withObject("/spec").put("unschedulable", true);
        ObjectNode annotations = patch.withObject("/metadata/annotations").put(Annotations.DRAINED_BY, DRAINER);
        if (use.isOpen()) {
            annotations.put(Annotations.CORDONED_BY, DRAINER);
        }
        api.mergePatch(ApiPaths.node(node), patch);
        return true;
    }

    /** A node cannot list projects, so it counts only the pods of applications and runs. */
    private static boolean isBilled(JsonNode pod) {
        return pod.at("/spec/schedulerName").asText().equals(SystemNames.SCHEDULER)
                && !pod.at("/metadata/namespace").asText().matches("(kube|statemesh)-.*")
                && pod.at("/metadata/deletionTimestamp").isMissingNode()
                && pod.at("/status/conditions")
                        .valueStream()
                        .anyMatch(each -> each.path("type").asText().equals("Ready")
                                && each.path("status").asText().equals("True"));
    }
}
