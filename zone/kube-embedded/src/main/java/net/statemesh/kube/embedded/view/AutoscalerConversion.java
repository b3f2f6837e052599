// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;

/**
 * Converts to and from {@code autoscaling/v1}, which has only the CPU utilization metric. The other metrics are taken
 * from the stored object, if one is given.
 */
final class AutoscalerConversion implements Conversion {
    private static final String TARGET = "targetCPUUtilizationPercentage";
    private static final String CURRENT = "currentCPUUtilizationPercentage";
    private static final String UTILIZATION = "averageUtilization";

    @Override
    public void show(ObjectNode autoscaler) {
        if (autoscaler.get("spec") instanceof ObjectNode spec) {
            showMetric(spec, "metrics", "target", TARGET);
            spec.remove("behavior");
        }
        ObjectNode status = Json.child(autoscaler, "status");
        showMetric(status, "currentMetrics", "current", CURRENT);
        status.remove("conditions");
        status.putIfAbsent("currentReplicas", status.numberNode(0));
    }

    @Override
    public void store(ObjectNode autoscaler, JsonNode stored) {
        if (autoscaler.get("spec") instanceof ObjectNode spec) {
            keep(spec, stored.path("spec"), "metrics", "behavior");
            storeMetric(spec, "metrics", "target", TARGET);
        }
        if (autoscaler.get("status") instanceof ObjectNode status) {
            keep(status, stored.path("status"), "currentMetrics", "conditions");
            storeMetric(status, "currentMetrics", "current", CURRENT);
        }
    }

    private static void showMetric(ObjectNode part, String list, String amount, String percentage) {
        part.path(list)
                .valueStream()
                .filter(metric -> isCpuUtilization(metric, amount))
                .findFirst()
                .ifPresent(metric -> part.set(percentage, Json.at(metric, "resource", amount, UTILIZATION)));
        part.remove(list);
    }

    private static void storeMetric(ObjectNode part, String list, String amount, String percentage) {
        JsonNode percent = part.remove(percentage);
        ArrayNode metrics = part.get(list) instanceof ArrayNode have ? have : Json.array();
        if (percent == null || percent.isNull()) {
            metrics.removeIf(metric -> isCpuUtilization(metric, amount));
            return;
        }
        JsonNode metric = metrics.valueStream()
                .filter(each -> isCpuUtilization(each, amount))
                .findFirst()
                .orElseGet(metrics::addObject);
        ObjectNode resource = Json.child(((ObjectNode) metric).put("type", "Resource"), "resource")
                .put("name", "cpu");
        ObjectNode value = Json.child(resource, amount).set(UTILIZATION, percent);
        if (amount.equals("target")) {
            value.put("type", "Utilization");
        }
        part.set(list, metrics);
    }

    private static boolean isCpuUtilization(JsonNode metric, String amount) {
        return Json.text(metric, "resource", "name").equals("cpu")
                && Json.at(metric, "resource", amount).has(UTILIZATION);
    }

    private static void keep(ObjectNode into, JsonNode from, String... fields) {
        Stream.of(fields)
                .filter(from::has)
                .forEach(field -> into.set(field, from.get(field).deepCopy()));
    }
}
