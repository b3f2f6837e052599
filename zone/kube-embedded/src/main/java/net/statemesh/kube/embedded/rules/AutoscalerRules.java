// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates HorizontalPodAutoscalers. */
final class AutoscalerRules extends SpecRules {
    private static final int CPU_PERCENT = 80;
    private static final int PERIOD_SECONDS = 15;
    private static final int PODS_PER_PERIOD = 4;
    private static final int MAX_WINDOW_SECONDS = 3600;
    private static final int MAX_PERIOD_SECONDS = 1800;
    private static final List<String> SOURCES = List.of("containerResource", "external", "object", "pods", "resource");

    @Override
    public void fillIn(ObjectNode autoscaler) {
        ObjectNode spec = Json.child(autoscaler, "spec");
        if (!spec.has("metrics")) {
            spec.putArray("metrics")
                    .addObject()
                    .put("type", "Resource")
                    .putObject("resource")
                    .put("name", "cpu")
                    .putObject("target")
                    .put("type", "Utilization")
                    .put("averageUtilization", CPU_PERCENT);
        }
        if (spec.get("behavior") instanceof ObjectNode behavior) {
            ObjectNode up = Json.child(behavior, "scaleUp");
            up.putIfAbsent("stabilizationWindowSeconds", up.numberNode(0));
            fillInDirection(up, policy("Pods", PODS_PER_PERIOD), policy("Percent", 100));
            fillInDirection(Json.child(behavior, "scaleDown"), policy("Percent", 100));
        }
    }

    private static void fillInDirection(ObjectNode direction, ObjectNode... policies) {
        direction.putIfAbsent("selectPolicy", direction.textNode("Max"));
        direction.putIfAbsent("policies", Json.array().addAll(List.of(policies)));
    }

    private static ObjectNode policy(String type, int value) {
        return Json.object().put("type", type).put("value", value).put("periodSeconds", PERIOD_SECONDS);
    }

    @Override
    void check(ObjectNode autoscaler, FieldChecks fields) {
        JsonNode spec = autoscaler.path("spec");
        fields.required(spec.path("scaleTargetRef"), "spec.scaleTargetRef", "kind");
        fields.required(spec.path("scaleTargetRef"), "spec.scaleTargetRef", "name");
        for (String field : List.of("kind", "name")) {
            fields.add(Names.pathSegment("spec.scaleTargetRef." + field, Json.text(spec, "scaleTargetRef", field)));
        }
        fields.atLeast(spec, "spec", "minReplicas", 1);
        fields.atLeast(spec, "spec", "maxReplicas", 1);
        if (spec.path("maxReplicas").asInt() < spec.path("minReplicas").asInt()) {
            fields.add(Cause.invalid(
                    "spec.maxReplicas",
                    spec.path("maxReplicas").asText(),
                    "must be greater than or equal to `minReplicas`"));
        }
        fields.each(spec, "spec", "metrics", (metric, at) -> checkMetric(metric, at, fields));
        spec.path("behavior")
                .properties()
                .forEach(each -> checkDirection(each.getValue(), "spec.behavior." + each.getKey(), fields));
    }

    private static void checkMetric(JsonNode metric, String at, FieldChecks fields) {
        String type = metric.path("type").asText("");
        fields.oneOf(metric, at, "type", "ContainerResource", "External", "Object", "Pods", "Resource");
        fields.exactlyOne(metric, at, SOURCES);
        for (String name : SOURCES) {
            if (name.equalsIgnoreCase(type) && fields.required(metric, at, name)) {
                JsonNode source = metric.path(name);
                String here = at + "." + name;
                if (source.has("metric")) {
                    fields.required(source.path("metric"), here + ".metric", "name");
                }
                Stream.of("name", "container")
                        .filter(source::has)
                        .forEach(field -> fields.required(source, here, field));
                checkTarget(source.path("target"), here + ".target", type.endsWith("Resource"), fields);
            }
        }
    }

    private static void checkTarget(JsonNode target, String at, boolean ofResource, FieldChecks fields) {
        fields.oneOf(target, at, "type", "AverageValue", "Utilization", "Value");
        fields.atLeast(target, at, "averageUtilization", 1);
        if (ofResource) {
            fields.exactlyOne(target, at, List.of("averageUtilization", "averageValue"));
        } else if (!target.has("value") && !target.has("averageValue")) {
            fields.add(Cause.required(at + ".averageValue", "must set either a target value or averageValue"));
        }
        for (String field : List.of("value", "averageValue")) {
            if (target.has(field) && Quantity.milli(target.path(field).asText()).signum() <= 0) {
                fields.add(Cause.invalidText(
                        at + "." + field, target.path(field).asText(), "must be a positive quantity"));
            }
        }
    }

    private static void checkDirection(JsonNode direction, String at, FieldChecks fields) {
        fields.between(direction, at, "stabilizationWindowSeconds", 0, MAX_WINDOW_SECONDS);
        fields.oneOf(direction, at, "selectPolicy", "Disabled", "Max", "Min");
        fields.each(direction, at, "policies", (policy, here) -> {
            fields.oneOf(policy, here, "type", "Percent", "Pods");
            fields.atLeast(policy, here, "value", 1);
            fields.between(policy, here, "periodSeconds", 1, MAX_PERIOD_SECONDS);
        });
    }
}
