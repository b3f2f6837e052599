// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.schema.BuiltinTypes;
import net.statemesh.kube.embedded.schema.Schema;

/**
 * Normalizes values to the form that Kubernetes' Go types write: {@code paused: false} and {@code args: []} are
 * omitted, a missing {@code strategy} becomes {@code {}}, and {@code 1000m} becomes {@code "1"}. Otherwise a Go client
 * that writes an object back unmodified would appear to change it.
 */
final class CanonicalForm {
    private CanonicalForm() {}

    /** Rewrites a value of a built-in type in place. */
    static void apply(JsonNode value, Schema schema) {
        Schema items = schema.items();
        if (items != null) {
            value.forEach(each -> apply(each, items));
        } else if (value instanceof ObjectNode object) {
            schema.source().path(BuiltinTypes.ALWAYS_WRITTEN).forEach(name -> write(object, name.asText(), schema));
            for (var each : object.properties()) {
                Schema field = schema.field(each.getKey());
                if (field != null && isQuantity(field)) {
                    each.setValue(
                            object.textNode(Quantity.canonical(each.getValue().asText())));
                } else if (field != null) {
                    apply(each.getValue(), field);
                }
            }
            schema.source().path(BuiltinTypes.OMITTED_IF_EMPTY).forEach(name -> omit(object, name.asText(), schema));
        }
    }

    private static void write(ObjectNode object, String name, Schema schema) {
        Schema property = schema.property(name);
        if (property == null || object.has(name) || property.defaultValue() != null) {
            return;
        }
        switch (property.follow().type()) {
            case "object" -> object.putObject(name);
            case "integer" -> object.put(name, 0);
            case "boolean" -> object.put(name, false);
            default -> object.put(name, "");
        }
    }

    private static void omit(ObjectNode object, String name, Schema schema) {
        JsonNode value = object.get(name);
        Schema field = value == null ? null : schema.field(name);
        if (value != null && field != null && isEmpty(value, field)) {
            object.remove(name);
        }
    }

    private static boolean isEmpty(JsonNode value, Schema schema) {
        return switch (value.getNodeType()) {
            case STRING -> value.asText().equals(isQuantity(schema) ? "0" : "");
            case NUMBER -> value.decimalValue().signum() == 0;
            case BOOLEAN -> !value.asBoolean();
            default -> value.isEmpty();
        };
    }

    private static boolean isQuantity(Schema schema) {
        return schema.source().path("format").asText().equals("quantity");
    }
}
