// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.object;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** JSON parsing and tree helpers, with limits against hostile input. */
public final class Json {
    /** Keeps recursion over trees far from a stack overflow. */
    public static final int MAX_DEPTH = 200;

    /** Limits memory per document, since three bytes of text can take a hundred bytes as a tree. */
    public static final int MAX_TOKENS = 250_000;

    private static final ObjectMapper MAPPER = mapper(MAX_TOKENS);

    /** Has no token limit, because managedFields can push an accepted object over it. */
    private static final ObjectMapper STORED = mapper(Long.MAX_VALUE);

    /** Reads one value out of a longer text. */
    private static final ObjectReader PART = STORED.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Json() {}

    private static ObjectMapper mapper(long maxTokens) {
        return JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(MAX_DEPTH)
                                .maxTokenCount(maxTokens)
                                .build())
                        .build())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
                .nodeFactory(Nodes.INSTANCE)
                .build();
    }

    /** Parses untrusted JSON. */
    public static JsonNode parse(byte[] json) throws IOException {
        return MAPPER.readTree(json);
    }

    /** Parses JSON that this server wrote itself. */
    public static JsonNode parseTrusted(byte[] json) {
        try {
            return STORED.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses only the kind, apiVersion and metadata of an object, without annotations and managedFields. */
    public static ObjectNode head(byte[] json) {
        ObjectNode head = object();
        try (JsonParser parser = STORED.createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                if (name.equals("kind") || name.equals("apiVersion") || name.equals("metadata")) {
                    head.set(name, PART.readTree(parser));
                } else {
                    parser.skipChildren();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        child(head, "metadata").remove(List.of("annotations", "managedFields"));
        return head;
    }

    public static byte[] bytes(JsonNode tree) {
        return net.statemesh.machine.Json.bytes(MAPPER, tree);
    }

    /** Returns a factory that creates equal nodes for equal numbers. */
    public static JsonNodeFactory nodes() {
        return Nodes.INSTANCE;
    }

    public static ObjectNode object() {
        return Nodes.INSTANCE.objectNode();
    }

    public static ArrayNode array() {
        return Nodes.INSTANCE.arrayNode();
    }

    /** Returns the object at {@code field}, creating it if the field is absent or not an object. */
    public static ObjectNode child(ObjectNode parent, String field) {
        return parent.get(field) instanceof ObjectNode existing ? existing : parent.putObject(field);
    }

    /** Returns the text at a path, or empty if it is missing. */
    public static String text(JsonNode tree, String... path) {
        return at(tree, path).asText("");
    }

    public static JsonNode at(JsonNode tree, String... path) {
        JsonNode node = tree;
        for (String field : path) {
            node = node.path(field);
        }
        return node;
    }
}
