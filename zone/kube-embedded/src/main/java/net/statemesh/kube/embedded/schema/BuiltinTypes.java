// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.kube.embedded.object.Json;

/**
 * The schemas of built-in kinds, from {@code builtin-types.json}, which {@code src/schema/derive.py} generates. All
 * threads share its JSON, which must not be modified.
 */
public final class BuiltinTypes {
    /** A custom schema keyword that lists the fields that Go omits when empty. */
    public static final String OMITTED_IF_EMPTY = "x-omitted-if-empty";

    /** Lists the fields that Go writes even when empty. */
    public static final String ALWAYS_WRITTEN = "x-always-written";

    /**
     * Marks a field that Kubernetes has removed. It is accepted and dropped; the value is the advice for the warning.
     */
    public static final String REMOVED = "x-removed";

    private static final String META = "apimachinery.pkg.apis.meta.v1.";

    private final JsonNode definitions;
    private final Map<String, Schema> schemas = new HashMap<>();

    private static final class Shared {
        static final BuiltinTypes TYPES = new BuiltinTypes(read("builtin-types.json"));
    }

    private BuiltinTypes(JsonNode definitions) {
        this.definitions = withEqualPartsShared(definitions, new HashMap<>());
        Function<String, Schema> byName = this::schema;
        definitions.properties().forEach(each -> schemas.put(each.getKey(), Schema.parse(each.getValue(), byName)));
    }

    public static BuiltinTypes load() {
        return Shared.TYPES;
    }

    /** Deduplicates equal subtrees to save memory. Most fields use one of a few dozen schemas. */
    private static JsonNode withEqualPartsShared(JsonNode node, Map<JsonNode, JsonNode> seen) {
        node.properties().forEach(each -> each.setValue(withEqualPartsShared(each.getValue(), seen)));
        if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, withEqualPartsShared(list.get(i), seen));
            }
        }
        return seen.computeIfAbsent(node, Function.identity());
    }

    /** Reads one of the type descriptions that the jar holds beside this class. */
    public static JsonNode read(String file) {
        try (InputStream in = BuiltinTypes.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException(file + " is missing from the jar");
            }
            return Json.parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The schema of a definition, named without the prefix {@code io.k8s.}. */
    public Schema schema(String name) {
        Schema found = schemas.get(name);
        if (found == null) {
            throw new IllegalArgumentException("no built-in type " + name);
        }
        return found;
    }

    public Schema objectMeta() {
        return schema(META + "ObjectMeta");
    }

    public String nameOf(String group, String version, String kind) {
        for (var each : definitions.properties()) {
            JsonNode facts =
                    each.getValue().path("x-kubernetes-group-version-kind").path(0);
            if (facts.path("kind").asText().equals(kind)
                    && facts.path("group").asText().equals(group)
                    && facts.path("version").asText().equals(version)) {
                return each.getKey();
            }
        }
        throw new IllegalArgumentException("no built-in type " + group + "/" + version + " " + kind);
    }

    public JsonNode definitions() {
        return definitions;
    }
}
