// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The JSON mappers of a process. Each is created on first use and must never be reconfigured. A format with other
 * settings derives a reader or writer, or a copy with {@link JsonMapper#rebuild}.
 */
public final class Json {
    private static final class Standard {
        static final JsonMapper MAPPER = new JsonMapper();
    }

    private static final class Tolerant {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
    }

    private static final class Strict {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
    }

    private static final class Configuration {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .addModule(pathsAsText())
                .build();
    }

    private Json() {}

    /** Has Jackson's defaults, so it rejects unknown fields. The methods without a mapper parameter use it. */
    public static JsonMapper standard() {
        return Standard.MAPPER;
    }

    /** Ignores unknown fields. */
    public static JsonMapper tolerant() {
        return Tolerant.MAPPER;
    }

    /** Rejects unknown fields, repeated fields and text after the document. */
    public static JsonMapper strict() {
        return Strict.MAPPER;
    }

    /** Rejects unknown fields and text after the document, and writes paths as text. */
    public static JsonMapper configuration() {
        return Configuration.MAPPER;
    }

    /** Without this module, Jackson writes paths as absolute URLs. */
    public static SimpleModule pathsAsText() {
        return new SimpleModule().addSerializer(Path.class, ToStringSerializer.instance);
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // This is the signature of valueToTree.
    public static <T extends JsonNode> T tree(@Nullable Object value) {
        return standard().valueToTree(value);
    }

    public static byte[] bytes(Object value) {
        return bytes(standard(), value);
    }

    public static byte[] bytes(ObjectMapper mapper, Object value) {
        return unchecked(() -> mapper.writeValueAsBytes(value));
    }

    public static String text(Object value) {
        return unchecked(() -> standard().writeValueAsString(value));
    }

    public static String indented(Object value) {
        return indented(standard(), value);
    }

    public static String indented(ObjectMapper mapper, Object value) {
        return unchecked(() -> mapper.writerWithDefaultPrettyPrinter().writeValueAsString(value));
    }

    /** Throws UncheckedIOException if the JSON is invalid. */
    public static <T> T read(ObjectMapper mapper, byte[] json, Class<T> type) {
        return unchecked(() -> mapper.readValue(json, type));
    }

    /** Returns a missing node if the JSON is empty or invalid. */
    public static JsonNode treeOrMissing(byte[] json) {
        try {
            return standard().readTree(json);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    public static JsonNode treeOrMissing(String json) {
        try {
            return standard().readTree(json);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    private interface Conversion<T> {
        T run() throws IOException;
    }

    private static <T> T unchecked(Conversion<T> conversion) {
        try {
            return conversion.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
