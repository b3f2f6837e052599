// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives empty values the one form that Kubernetes' Go types write: {@code paused: false} and {@code args: []} are left out, a missing
 * {@code strategy} is {@code {}}. Otherwise a Go client that reads an object and writes it back would seem to have changed it.
 */
public final class EmptyValues {
    private static final String OMITTED = "x-omitted-if-empty";
    private static final String WRITTEN = "x-always-written";

    /** The keywords of a schema that are read here and are no part of OpenAPI. */
    public static final List<String> FACTS = List.of(OMITTED, WRITTEN);

    private EmptyValues() {}

    /** Rewrites a value of a built-in type in place. */
    public static void normalize(JsonNode value, Schema schema) {
        Schema items = schema.items();
        if (items != null) {
            value.forEach(each -> normalize(each, items));
        } else if (value instanceof ObjectNode object && schema.isStruct()) {
            schema.source().path(WRITTEN).forEach(name -> write(object, name.asText(), schema));
            for (JsonNode name : schema.source().path(OMITTED)) {
                if (object.has(name.asText()) && isEmpty(object.get(name.asText()), schema.field(name.asText()))) {
                    object.remove(name.asText());
                }
            }
            for (var each : object.properties()) {
                Schema field = schema.field(each.getKey());
                if (field != null) {
                    normalize(each.getValue(), field);
                }
            }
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

    private static boolean isEmpty(JsonNode value, @Nullable Schema schema) {
        return switch (value.getNodeType()) {
            case STRING ->
                value.asText().isEmpty()
                        || (schema != null
                                && schema.intOrString()
                                && value.asText().equals("0"));
            case NUMBER -> value.decimalValue().signum() == 0;
            case BOOLEAN -> !value.asBoolean();
            default -> value.isEmpty();
        };
    }
}
