// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.common.types.StructTypeReference;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.schema.StringFormats;
import org.jspecify.annotations.Nullable;

/**
 * One node of a structural schema as CEL sees it: its type, the nodes below it, and how JSON becomes a value of that
 * type.
 */
final class Shape {
    private static final Set<String> KEYWORDS = Set.of(
            "true",
            "false",
            "null",
            "in",
            "as",
            "break",
            "const",
            "continue",
            "else",
            "for",
            "function",
            "if",
            "import",
            "let",
            "loop",
            "package",
            "namespace",
            "return",
            "var",
            "void",
            "while");
    private static final Pattern ACCESSIBLE = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");

    /** The shape of values that the schema does not describe. */
    private static final Shape UNTYPED = new Shape(Json.object(), "any", false, new HashMap<>());

    private final JsonNode schema;
    private final Map<String, Shape> properties = new LinkedHashMap<>();
    /** Property names by the identifier that rules use for them. */
    private final Map<String, String> identifiers = new LinkedHashMap<>();
    /** The items of a list or the values of a map. */
    private final @Nullable Shape element;

    private final CelType type;

    /**
     * Reads a schema and everything below it.
     *
     * @param typeName unique within the definition
     * @param structs receives the object types by name, for the type checker
     */
    Shape(JsonNode schema, String typeName, boolean isRoot, Map<String, CelType> structs) {
        this.schema = schema;
        boolean isResource =
                isRoot || schema.path("x-kubernetes-embedded-resource").asBoolean();
        for (var property : (isResource ? withObjectMeta(schema) : schema.path("properties")).properties()) {
            String name = property.getKey();
            String escaped = escape(name);
            properties.put(name, new Shape(property.getValue(), typeName + "." + escaped, false, structs));
            if (ACCESSIBLE.matcher(name).matches()) {
                identifiers.put(escaped, name);
            }
            if (KEYWORDS.contains(name)) {
                identifiers.put(name, name);
            }
        }
        JsonNode below = schema.has("items") ? schema.path("items") : schema.path("additionalProperties");
        element = below.isObject() ? new Shape(below, typeName + ".@element", false, structs) : null;
        type = declare(typeName, structs);
    }

    JsonNode schema() {
        return schema;
    }

    CelType type() {
        return type;
    }

    Map<String, Shape> properties() {
        return properties;
    }

    Map<String, String> identifiers() {
        return identifiers;
    }

    @Nullable
    Shape element() {
        return element;
    }

    /** The schema's {@code type}; empty for int-or-string and untyped values. */
    String jsonType() {
        return schema.path("type").asText("");
    }

    /** The fields that identify an item of a list of type {@code map}; empty for every other node. */
    List<String> listKeys() {
        return listType().equals("map")
                ? schema.path("x-kubernetes-list-map-keys")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList()
                : List.of();
    }

    /**
     * The CEL value. Throws IllegalArgumentException or DateTimeException for a string that does not have its format.
     */
    Object value(JsonNode json) {
        Shape below = Objects.requireNonNullElse(element, UNTYPED);
        return switch (json.getNodeType()) {
            case OBJECT -> type instanceof StructTypeReference ? new ObjectValue(this, json) : below.map(json);
            case ARRAY -> {
                List<Object> items = json.valueStream().map(below::value).toList();
                yield listType().equals("atomic") ? items : new Equality.UnorderedList(items);
            }
            case STRING -> text(json.asText());
            case NUMBER ->
                json.isIntegralNumber() && !jsonType().equals("number")
                        ? (Object) json.asLong()
                        : (Object) json.asDouble();
            case BOOLEAN -> json.asBoolean();
            case NULL, MISSING, BINARY, POJO -> NullValue.NULL_VALUE;
        };
    }

    private Map<String, Object> map(JsonNode json) {
        Map<String, Object> values = new LinkedHashMap<>();
        json.properties().forEach(entry -> values.put(entry.getKey(), value(entry.getValue())));
        return values;
    }

    private Object text(String text) {
        return switch (format()) {
            case "byte" -> CelByteString.of(Base64.getDecoder().decode(text));
            case "duration" -> StringFormats.duration(text);
            case "date" -> LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
            case "date-time" -> OffsetDateTime.parse(text).toInstant();
            default -> text;
        };
    }

    private CelType declare(String typeName, Map<String, CelType> structs) {
        if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
            return SimpleType.DYN;
        }
        return switch (jsonType()) {
            case "boolean" -> SimpleType.BOOL;
            case "integer" -> SimpleType.INT;
            case "number" -> SimpleType.DOUBLE;
            case "string" ->
                switch (format()) {
                    case "byte" -> SimpleType.BYTES;
                    case "duration" -> SimpleType.DURATION;
                    case "date", "date-time" -> SimpleType.TIMESTAMP;
                    default -> SimpleType.STRING;
                };
            case "array" -> ListType.create(element == null ? SimpleType.DYN : element.type);
            case "object" ->
                element == null ? struct(typeName, structs) : MapType.create(SimpleType.STRING, element.type);
            default -> SimpleType.DYN;
        };
    }

    private CelType struct(String typeName, Map<String, CelType> structs) {
        ImmutableMap<String, CelType> fields = ImmutableMap.copyOf(
                Maps.transformValues(identifiers, name -> Objects.requireNonNull(properties.get(name)).type));
        structs.put(
                typeName,
                StructType.create(typeName, fields.keySet(), field -> Optional.ofNullable(fields.get(field))));
        return StructTypeReference.create(typeName);
    }

    private String format() {
        return jsonType().equals("string") ? schema.path("format").asText("") : "";
    }

    private String listType() {
        return schema.path("x-kubernetes-list-type").asText("atomic");
    }

    /**
     * Rules can always read the kind, the API version and the name of a resource, whether or not the schema declares
     * them.
     */
    private static ObjectNode withObjectMeta(JsonNode schema) {
        ObjectNode all = Json.object();
        schema.path("properties").properties().forEach(each -> all.set(each.getKey(), each.getValue()));
        ObjectNode metadata = all.get("metadata") instanceof ObjectNode declared ? declared.deepCopy() : Json.object();
        all.set("metadata", metadata.put("type", "object"));
        List.of("apiVersion", "kind")
                .forEach(name -> all.putIfAbsent(name, Json.object().put("type", "string")));
        List.of("name", "generateName")
                .forEach(name -> Json.child(metadata, "properties")
                        .putIfAbsent(name, Json.object().put("type", "string")));
        return all;
    }

    private static String escape(String name) {
        return KEYWORDS.contains(name)
                ? "__" + name + "__"
                : name.replace("__", "__underscores__")
                        .replace(".", "__dot__")
                        .replace("-", "__dash__")
                        .replace("/", "__slash__");
    }
}
