// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * The fields of a custom resource below which an unknown field is an error in every {@code fieldValidation} mode,
 * because pruning a misspelled guard would remove the guard. An annotation on the CustomResourceDefinition lists their
 * paths, separated by commas.
 */
public final class StrictFields {
    private static final String ANNOTATION = "statemesh.net/strict-fields";

    private StrictFields() {}

    /** Returns a version of the definition, with the definition's list recorded in it for {@link #among}. */
    public static JsonNode recordedIn(JsonNode version, JsonNode definition) {
        JsonNode paths = definition.path("metadata").path("annotations").path(ANNOTATION);
        return paths.isTextual() ? version.<ObjectNode>deepCopy().set(ANNOTATION, paths) : version;
    }

    /** Returns the unknown fields that are below a strict field, at any depth. */
    public static List<String> among(List<String> unknown, JsonNode version) {
        List<String> strict = Stream.of(version.path(ANNOTATION).asText("").split(",", -1))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .toList();
        return unknown.stream()
                .filter(field ->
                        strict.stream().anyMatch(path -> field.startsWith(path + ".") || field.startsWith(path + "[")))
                .toList();
    }
}
