// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import net.statemesh.kube.embedded.protobuf.WireWriter;

/**
 * Encodes an OpenAPI 2 document as {@code openapi.v2.Document}, the only form that kubectl reads. Field numbers come
 * from OpenAPIv2.proto in github.com/google/gnostic.
 */
final class SwaggerProtobuf {
    static final String MEDIA_TYPE = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

    private static final Map<String, Integer> SCHEMA_TEXTS =
            Map.of("$ref", 1, "format", 2, "title", 3, "description", 4, "pattern", 13);
    private static final Map<String, Integer> SCHEMA_REALS = Map.of("multipleOf", 6, "maximum", 7, "minimum", 9);
    private static final Map<String, Integer> SCHEMA_NUMBERS = Map.of(
            "exclusiveMaximum", 8,
            "exclusiveMinimum", 10,
            "maxLength", 11,
            "minLength", 12,
            "maxItems", 14,
            "minItems", 15,
            "uniqueItems", 16,
            "maxProperties", 17,
            "minProperties", 18);
    private static final Map<String, Integer> OPERATIONS =
            Map.of("get", 2, "put", 3, "post", 4, "delete", 5, "patch", 7);

    private SwaggerProtobuf() {}

    static boolean isWanted(String accept) {
        return accept.contains("proto-openapi.spec.v2") && accept.contains("protobuf");
    }

    static byte[] document(JsonNode document) {
        WireWriter paths = new WireWriter();
        document.path("paths")
                .properties()
                .forEach(each -> paths.message(2, named(each.getKey(), path(each.getValue()))));
        WireWriter definitions = new WireWriter();
        document.path("definitions")
                .properties()
                .forEach(each -> definitions.message(1, named(each.getKey(), schema(each.getValue()))));
        JsonNode info = document.path("info");
        return new WireWriter()
                .text(1, document.path("swagger").asText())
                .message(
                        2,
                        new WireWriter()
                                .text(1, info.path("title").asText())
                                .text(2, info.path("version").asText()))
                .message(8, paths)
                .message(9, definitions)
                .toByteArray();
    }

    private static WireWriter path(JsonNode path) {
        WireWriter out = new WireWriter();
        OPERATIONS.forEach((name, number) -> {
            if (path.has(name)) {
                out.message(number, operation(path.get(name)));
            }
        });
        return out;
    }

    private static WireWriter operation(JsonNode operation) {
        WireWriter out = new WireWriter();
        for (JsonNode parameter : operation.path("parameters")) {
            WireWriter query = new WireWriter()
                    .text(2, parameter.path("in").asText())
                    .text(4, parameter.path("name").asText())
                    .text(6, parameter.path("type").asText())
                    .number(20, parameter.path("uniqueItems").asBoolean(false) ? 1 : 0);
            // ParametersItem, Parameter, NonBodyParameter, QueryParameterSubSchema
            out.message(8, wrapped(1, wrapped(2, wrapped(3, query))));
        }
        WireWriter responses = new WireWriter();
        operation.path("responses").properties().forEach(each -> {
            WireWriter response =
                    new WireWriter().text(1, each.getValue().path("description").asText());
            responses.message(1, named(each.getKey(), wrapped(1, response)));
        });
        out.message(9, responses);
        extensions(operation, 13, out);
        return out;
    }

    private static WireWriter schema(JsonNode schema) {
        WireWriter out = new WireWriter();
        for (var each : schema.properties()) {
            String name = each.getKey();
            JsonNode value = each.getValue();
            if (SCHEMA_TEXTS.containsKey(name)) {
                out.text(SCHEMA_TEXTS.get(name), value.asText());
            } else if (SCHEMA_REALS.containsKey(name)) {
                out.real(SCHEMA_REALS.get(name), value.asDouble());
            } else if (SCHEMA_NUMBERS.containsKey(name)) {
                out.number(SCHEMA_NUMBERS.get(name), value.isBoolean() ? (value.asBoolean() ? 1 : 0) : value.asLong());
            } else {
                structure(name, value, out);
            }
        }
        extensions(schema, 31, out);
        return out;
    }

    private static void structure(String name, JsonNode value, WireWriter out) {
        switch (name) {
            case "default" -> out.message(5, any(value));
            case "required" -> value.forEach(each -> out.text(19, each.asText()));
            case "enum" -> value.forEach(each -> out.message(20, any(each)));
            case "additionalProperties" ->
                out.message(
                        21,
                        value.isObject()
                                ? wrapped(1, schema(value))
                                : new WireWriter().number(2, value.asBoolean() ? 1 : 0));
            case "type" -> out.message(22, new WireWriter().text(1, value.asText()));
            case "items" -> out.message(23, wrapped(1, schema(value)));
            case "properties" -> {
                WireWriter properties = new WireWriter();
                value.properties()
                        .forEach(each -> properties.message(1, named(each.getKey(), schema(each.getValue()))));
                out.message(25, properties);
            }
            default -> {}
        }
    }

    private static void extensions(JsonNode from, int field, WireWriter out) {
        for (var each : from.properties()) {
            if (each.getKey().startsWith("x-")) {
                out.message(field, named(each.getKey(), any(each.getValue())));
            }
        }
    }

    /** The message carries YAML, of which JSON is a subset. */
    private static WireWriter any(JsonNode value) {
        return new WireWriter().text(2, value.toString());
    }

    private static WireWriter named(String name, WireWriter value) {
        return new WireWriter().text(1, name).message(2, value);
    }

    private static WireWriter wrapped(int field, WireWriter value) {
        return new WireWriter().message(field, value);
    }
}
