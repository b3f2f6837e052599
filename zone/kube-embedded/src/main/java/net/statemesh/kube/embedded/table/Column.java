// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.function.BiFunction;

/**
 * One column of a table.
 *
 * @param type an OpenAPI type, such as {@code string}
 * @param format {@code name} for the name column, and otherwise usually empty
 * @param priority 0 is always shown, 1 only with {@code -o wide}
 * @param value computes a cell from an object and the current time
 */
record Column(
        String name,
        String type,
        String format,
        String description,
        int priority,
        BiFunction<JsonNode, Instant, Object> value) {

    static Column text(String name, BiFunction<JsonNode, Instant, Object> value) {
        return new Column(name, "string", "", "", 0, value);
    }

    static Column wide(String name, BiFunction<JsonNode, Instant, Object> value) {
        return new Column(name, "string", "", "", 1, value);
    }

    static Column textOr(String name, String pointer, String absent) {
        return text(name, (object, now) -> object.at(pointer).asText(absent));
    }

    /** Returns a column for the number at a JSON pointer, which defaults to 0. */
    static Column number(String name, String pointer) {
        return new Column(
                name, "integer", "", "", 0, (object, now) -> object.at(pointer).asLong());
    }

    static Column objectName() {
        return new Column(
                "Name",
                "string",
                "name",
                "Unique name of the object within its namespace.",
                0,
                (object, now) -> object.at("/metadata/name").asText());
    }

    static Column age() {
        return text(
                "Age",
                (object, now) ->
                        Durations.since(object.at("/metadata/creationTimestamp").asText(""), now));
    }

    static Column createdAt() {
        return new Column(
                "Created At",
                "date",
                "",
                "",
                0,
                (object, now) -> object.at("/metadata/creationTimestamp").asText(""));
    }
}
