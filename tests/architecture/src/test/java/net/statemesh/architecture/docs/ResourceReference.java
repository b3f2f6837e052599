// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Renders the CRDs as Markdown: one table for each object type. A type that occurs again links to its first table. */
final class ResourceReference {
    private static final Path CRDS = Repository.ROOT.resolve("zone/api/src/main/resources/net/statemesh/api/crd");

    /** Schema keyword and the words that introduce its value. */
    private static final List<Map.Entry<String, String>> LIMITS = List.of(
            Map.entry("minimum", "Minimum"),
            Map.entry("maximum", "Maximum"),
            Map.entry("minLength", "Minimum length"),
            Map.entry("maxLength", "Maximum length"),
            Map.entry("minItems", "Minimum items"),
            Map.entry("maxItems", "Maximum items"));

    private record ObjectType(String title, JsonNode schema) {}

    private final StringBuilder page = new StringBuilder();
    private final Map<String, String> titlesByShape = new HashMap<>();
    private final Deque<ObjectType> pending = new ArrayDeque<>();

    private ResourceReference() {}

    /** Reads the source files, not the class path, so that one run can regenerate both the CRDs and this page. */
    static String generate() throws IOException {
        ResourceReference reference = new ResourceReference();
        for (Path file : Repository.sources()) {
            if (file.startsWith(CRDS)) {
                reference.kind(new YAMLMapper().readTree(file.toFile()).path("spec"));
            }
        }
        return reference.page.toString().stripTrailing() + "\n";
    }

    private void kind(JsonNode crd) {
        String kind = crd.at("/names/kind").asText();
        JsonNode version = crd.at("/versions/0");
        page.append("## %s\n\n`apiVersion: %s/%s`, resource `%s`, scope %s.\n\n"
                .formatted(
                        kind,
                        crd.path("group").asText(),
                        version.path("name").asText(),
                        crd.at("/names/plural").asText(),
                        crd.path("scope").asText()));
        for (String part : List.of("spec", "status")) {
            JsonNode schema = version.at("/schema/openAPIV3Schema/properties/" + part);
            if (schema.has("properties")) {
                pending.add(new ObjectType(kind + " " + part, schema));
            }
            while (!pending.isEmpty()) {
                table(pending.remove());
            }
        }
    }

    private void table(ObjectType type) {
        page.append("### ").append(type.title()).append("\n\n").append(Markdown.header("Field", "Type", "Description"));
        List<String> required = type.schema()
                .path("required")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        for (Map.Entry<String, JsonNode> field :
                type.schema().path("properties").properties()) {
            page.append(Markdown.row(
                    "`" + field.getKey() + "`",
                    type(type.title() + "." + field.getKey(), field.getValue()),
                    (required.contains(field.getKey()) ? "Required. " : "") + description(field.getValue())));
        }
        page.append('\n');
    }

    private String type(String title, JsonNode schema) {
        if (schema.has("items")) {
            return "list of " + type(title, schema.path("items"));
        }
        if (schema.path("additionalProperties").isObject()) {
            return "map of " + type(title, schema.path("additionalProperties"));
        }
        if (schema.has("properties")) {
            String first = titlesByShape.computeIfAbsent(shape(schema), _ -> {
                pending.add(new ObjectType(title, schema));
                return title;
            });
            return "[object](#" + Markdown.anchor(first) + ")";
        }
        return schema.path("x-kubernetes-int-or-string").asBoolean()
                ? "quantity"
                : schema.path("type").asText("any");
    }

    /** Everything that the tables of a type and of its nested types show. */
    private static String shape(JsonNode schema) {
        if (schema.isMissingNode()) {
            return "";
        }
        return schema.path("properties")
                        .propertyStream()
                        .map(field -> field.getKey() + description(field.getValue()) + shape(field.getValue()))
                        .collect(Collectors.joining(",", "{", "}"))
                + schema.path("type")
                + schema.path("required")
                + shape(schema.path("items"))
                + shape(schema.path("additionalProperties"));
    }

    private static String description(JsonNode schema) {
        List<String> sentences = new ArrayList<>();
        sentences.add(Markdown.escape(schema.path("description").asText()));
        JsonNode values = schema.has("items") ? schema.at("/items/enum") : schema.path("enum");
        if (!values.isEmpty()) {
            sentences.add(values.valueStream()
                    .map(value -> "`" + value.asText() + "`")
                    .collect(Collectors.joining(", ", "One of ", ".")));
        }
        JsonNode initial = schema.path("default");
        if (!initial.isMissingNode()) {
            sentences.add("Default: `" + (initial.isValueNode() ? initial.asText() : initial) + "`.");
        }
        for (Map.Entry<String, String> limit : LIMITS) {
            if (schema.has(limit.getKey())) {
                String value = schema.path(limit.getKey())
                        .decimalValue()
                        .stripTrailingZeros()
                        .toPlainString();
                sentences.add(limit.getValue() + ": " + value + ".");
            }
        }
        return String.join(" ", sentences).strip();
    }
}
