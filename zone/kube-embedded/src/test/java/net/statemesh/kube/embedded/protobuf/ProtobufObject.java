// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Arrays;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.schema.BuiltinTypes;

/** Writes built-in kinds as Go clients do, by the same field numbers that the server reads them by. */
public final class ProtobufObject {
    private static final JsonNode FIELDS = fields();

    private ProtobufObject() {}

    /** @param type name of the definition, for example {@code api.core.v1.Pod} */
    public static byte[] of(ObjectNode object, String type) {
        WireWriter about = new WireWriter()
                .text(1, object.path("apiVersion").asText())
                .text(2, object.path("kind").asText());
        byte[] envelope = new WireWriter()
                .message(1, about)
                .message(2, message(object, type))
                .toByteArray();
        byte[] body = Arrays.copyOf(new byte[] {'k', '8', 's', 0}, envelope.length + 4);
        System.arraycopy(envelope, 0, body, 4, envelope.length);
        return body;
    }

    private static WireWriter message(JsonNode object, String type) {
        WireWriter out = new WireWriter();
        FIELDS.path(type).properties().forEach(each -> {
            int number = Integer.parseInt(each.getKey());
            String name = each.getValue().get(0).asText();
            String of = each.getValue().get(1).asText();
            JsonNode value = object.path(name);
            switch (each.getValue().get(2).asText()) {
                case "inline" -> out.message(number, message(object, of));
                case "list" -> value.forEach(item -> field(out, number, of, item));
                case "map" ->
                    value.properties().forEach(entry -> {
                        WireWriter pair = new WireWriter().text(1, entry.getKey());
                        field(pair, 2, of, entry.getValue());
                        out.message(number, pair);
                    });
                default -> {
                    if (!value.isMissingNode()) {
                        field(out, number, of, value);
                    }
                }
            }
        });
        return out;
    }

    private static void field(WireWriter out, int number, String type, JsonNode value) {
        if (type.endsWith(".Time") || type.endsWith(".MicroTime")) {
            out.message(
                    number,
                    new WireWriter().number(1, Instant.parse(value.asText()).getEpochSecond()));
        } else if (type.endsWith(".Quantity")) {
            out.message(number, new WireWriter().text(1, value.asText()));
        } else if (type.endsWith(".FieldsV1") || type.endsWith(".RawExtension")) {
            out.message(number, new WireWriter().text(1, value.toString()));
        } else if (type.endsWith(".IntOrString")) {
            out.message(
                    number,
                    value.isTextual()
                            ? new WireWriter().number(1, 1).text(3, value.asText())
                            : new WireWriter().number(1, 0).number(2, value.asLong()));
        } else if (value.isObject()) {
            out.message(number, message(value, type));
        } else if (value.isTextual()) {
            out.text(number, value.asText());
        } else {
            out.number(number, value.isBoolean() ? (value.asBoolean() ? 1 : 0) : value.asLong());
        }
    }

    private static JsonNode fields() {
        try (InputStream in = BuiltinTypes.class.getResourceAsStream("builtin-protobuf.json")) {
            return Json.parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
