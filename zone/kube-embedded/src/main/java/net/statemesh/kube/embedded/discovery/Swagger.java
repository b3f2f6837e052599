// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;

/** Converts CRD schemas to OpenAPI 2, dropping what that version cannot express. */
final class Swagger {
    private static final List<String> NOT_THERE = List.of("oneOf", "anyOf", "allOf", "not", "nullable");
    private static final List<String> CONTENTS = List.of("properties", "items", "additionalProperties", "required");

    private Swagger() {}

    /**
     * Converts a root schema. A kind that preserves unknown fields lists no fields, because clients treat the list as
     * complete.
     */
    static ObjectNode kind(ObjectNode schema) {
        if (preservesUnknown(schema)) {
            return Json.object().put("type", "object");
        }
        reduce(schema);
        return schema;
    }

    private static void reduce(ObjectNode schema) {
        if (preservesUnknown(schema) || schema.path("nullable").asBoolean(false)) {
            schema.remove(CONTENTS);
        }
        if (schema.path("nullable").asBoolean(false)) {
            schema.remove("type");
        }
        schema.remove(NOT_THERE);
        schema.path("properties").forEach(Swagger::reduceNode);
        reduceNode(schema.path("items"));
        reduceNode(schema.path("additionalProperties"));
    }

    private static void reduceNode(JsonNode schema) {
        if (schema instanceof ObjectNode object) {
            reduce(object);
        }
    }

    private static boolean preservesUnknown(JsonNode schema) {
        return schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false);
    }
}
