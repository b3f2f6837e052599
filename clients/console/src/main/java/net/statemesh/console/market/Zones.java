// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.InstantSource;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.client.ChainState;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.ClusterCapacity;
import net.statemesh.directory.Directory;
import net.statemesh.directory.ZoneRegistry;
import net.statemesh.directory.ZoneView;
import net.statemesh.payments.evm.Json;

/** The capacity and prices of this zone, and of the other zones on its chain. It reveals no single node or pod. */
record Zones(ZoneChain zone) {
    private static final KubernetesSerialization MODELS = new KubernetesSerialization();

    JsonNode all() {
        ObjectNode result = Json.object();
        ObjectNode own = result.putObject("own").put("name", zone.sources.zone());
        Prices prices = zone.sources
                .read("/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps/" + PriceList.NAME)
                .map(map -> PriceList.of(
                                MODELS.convertValue(map, ConfigMap.class).getData())
                        .cap())
                .orElse(Prices.NONE);
        describe(own, ClusterCapacity.of(list("/api/v1/nodes", Node.class), list("/api/v1/pods", Pod.class)), prices);
        ArrayNode zones = result.putArray("zones");
        try {
            for (ZoneView view : registered()) {
                if (view.name().equals(zone.sources.zone())
                        && view.entry().region().isEmpty()) {
                    continue; // Outside a region a zone needs no gateway, so the directory would call it offline.
                }
                ObjectNode entry = zones.addObject()
                        .put("name", view.name())
                        .put("region", view.entry().region())
                        .put("status", view.status().toString())
                        .put("problem", view.problem());
                view.report().ifPresent(report -> describe(entry, report.capacity(), report.priceList()));
            }
        } catch (StateMeshException e) {
            result.put("problem", e.sentence());
        }
        return result;
    }

    private List<ZoneView> registered() {
        if (zone.sources.chainUrl().isEmpty()) {
            return List.of();
        }
        ChainState chain = zone.state();
        return chain.hasRegistry()
                ? Directory.survey(ZoneRegistry.read(chain).entries(), InstantSource.system(), Directory.TIMEOUT)
                : List.of();
    }

    private <T> List<T> list(String path, Class<T> type) {
        return zone.sources.read(path).stream()
                .flatMap(list -> list.path("items").valueStream())
                .map(item -> MODELS.convertValue(item, type))
                .toList();
    }

    private static void describe(ObjectNode entry, Capacity capacity, Prices prices) {
        entry.set("capacity", ((ObjectNode) Json.tree(capacity)).without("largestFree"));
        ArrayNode list = entry.putArray("prices");
        prices.nanos().keySet().stream()
                .sorted()
                .forEach(meter -> list.addObject()
                        .put("meter", meter.word())
                        .put("unit", meter.unit())
                        .put("priceNanos", prices.of(meter)));
    }
}
