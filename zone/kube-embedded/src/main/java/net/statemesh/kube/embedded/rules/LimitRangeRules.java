// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates LimitRanges. */
final class LimitRangeRules extends SpecRules {
    /** A resource's values must not decrease in this order. */
    private static final List<String> RISING = List.of("min", "defaultRequest", "default", "max");

    private static final String RATIO = "maxLimitRequestRatio";

    @Override
    public boolean countsGenerations() {
        return false;
    }

    @Override
    public void fillIn(ObjectNode range) {
        for (JsonNode each : range.at("/spec/limits")) {
            if (each instanceof ObjectNode limit && limit.path("type").asText().equals("Container")) {
                inherit(limit, "default", "max");
                inherit(limit, "defaultRequest", "default");
                inherit(limit, "defaultRequest", "min");
            }
        }
    }

    private static void inherit(ObjectNode limit, String to, String from) {
        limit.path(from)
                .properties()
                .forEach(each -> Json.child(limit, to).putIfAbsent(each.getKey(), each.getValue()));
    }

    @Override
    void check(ObjectNode range, FieldChecks fields) {
        Set<String> types = new HashSet<>();
        fields.each(range.path("spec"), "spec", "limits", (limit, at) -> {
            String type = limit.path("type").asText();
            fields.oneOf(limit, at, "type", "Container", "PersistentVolumeClaim", "Pod");
            if (!types.add(type)) {
                fields.add(Cause.duplicate(at + ".type", '"' + type + '"'));
            }
            Stream.of("default", "defaultRequest")
                    .filter(field -> type.equals("Pod") && limit.has(field))
                    .forEach(field ->
                            fields.add(Cause.forbidden(at + "." + field, "may not be specified when `type` is 'Pod'")));
            if (type.equals("PersistentVolumeClaim")
                    && !limit.path("min").has("storage")
                    && !limit.path("max").has("storage")) {
                fields.add(Cause.required(
                        at + ".limits",
                        "either minimum or maximum storage value is required, but neither was provided"));
            }
            RISING.forEach(bound -> limit.path(bound)
                    .fieldNames()
                    .forEachRemaining(resource -> checkBound(limit, at, bound, resource, fields)));
            limit.path(RATIO).properties().forEach(each -> {
                if (Quantity.milli(each.getValue().asText()).compareTo(Quantity.milli("1")) < 0) {
                    fields.add(Cause.invalidText(
                            at + "." + RATIO + "[" + each.getKey() + "]",
                            each.getValue().asText(),
                            "must be a ratio of at least 1"));
                }
            });
        });
    }

    private static void checkBound(JsonNode limit, String at, String bound, String resource, FieldChecks fields) {
        String here = at + "." + bound + "[" + resource + "]";
        String amount = Json.text(limit, bound, resource);
        if (!Quantity.isValid(amount) || Quantity.milli(amount).signum() < 0) {
            fields.add(Cause.invalidText(here, amount, "must be a quantity of at least 0, like 500m or 2Gi"));
            return;
        }
        for (String above : RISING.subList(RISING.indexOf(bound) + 1, RISING.size())) {
            String other = Json.text(limit, above, resource);
            if (Quantity.isValid(other) && Quantity.milli(amount).compareTo(Quantity.milli(other)) > 0) {
                fields.add(Cause.invalidText(
                        here, amount, bound + " value " + amount + " is greater than " + above + " value " + other));
            }
        }
    }
}
