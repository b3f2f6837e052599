// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.patch;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.ApiException;

/**
 * JSON Patch (RFC 6902).
 *
 * <p>No library is used, because patches come from untrusted users. zjsonpatch does not limit the size of copies,
 * unescapes pointers twice, and does not compare numbers by value.
 */
public final class JsonPatch {
    /** As in Kubernetes. */
    static final int MAX_OPERATIONS = 10_000;
    /** Limits the JSON that copy operations may add, as in Kubernetes. Each copy can double the object. */
    static final int MAX_COPIED_CHARACTERS = 3 * 1024 * 1024;

    /** Tests equality only. 1, 1.0 and 1e0 are equal. */
    private static final Comparator<JsonNode> BY_VALUE = (one, other) -> sameScalar(one, other) ? 0 : 1;

    private JsonNode root;
    private long copiedCharacters;
    /** The current operation and path, for error messages. */
    private String current = "";

    private JsonPatch(JsonNode target) {
        this.root = target;
    }

    /** Applies a patch. It may modify {@code target}, even if it fails. */
    public static JsonNode apply(JsonNode target, JsonNode patch) {
        if (!patch.isArray()) {
            throw ApiException.badRequest("a JSON patch must be an array of operations");
        }
        if (patch.size() > MAX_OPERATIONS) {
            throw ApiException.of(
                    413,
                    "RequestEntityTooLarge",
                    "The allowed maximum operations in a JSON patch is " + MAX_OPERATIONS + ", got " + patch.size());
        }
        JsonPatch patched = new JsonPatch(target);
        patch.forEach(patched::one);
        return patched.root;
    }

    private void one(JsonNode operation) {
        String name = operation.path("op").asText("");
        JsonPointer path = pointer(operation, "path");
        current = name + " \"" + path + "\"";
        switch (name) {
            case "add" -> add(path, value(operation));
            case "remove" -> remove(path);
            case "replace" -> {
                JsonNode value = value(operation);
                find(path);
                if (!path.matches()) {
                    remove(path);
                }
                add(path, value);
            }
            case "move" -> move(pointer(operation, "from"), path);
            case "copy" -> add(path, copy(find(pointer(operation, "from"))));
            case "test" -> {
                JsonNode value = value(operation);
                if (!find(path).equals(BY_VALUE, value)) {
                    throw failed("the value is not " + value);
                }
            }
            default ->
                throw ApiException.badRequest("JSON patch operation \"" + name
                        + "\" is unknown; accepted: add, remove, replace, move, copy, test");
        }
    }

    private void add(JsonPointer path, JsonNode value) {
        // Repeated operations could otherwise nest beyond the parser's limit.
        if (depth(path) + depth(value) > Json.MAX_DEPTH) {
            throw failed("the object would be nested deeper than " + Json.MAX_DEPTH + " levels");
        }
        if (path.matches()) {
            root = value;
            return;
        }
        String last = path.last().getMatchingProperty();
        switch (find(path.head())) {
            case ObjectNode object -> object.set(last, value);
            case ArrayNode array -> {
                int index = last.equals("-") ? array.size() : path.last().getMatchingIndex();
                if (index < 0 || index > array.size()) {
                    throw failed("index \"" + last + "\" is not in the array, which has " + array.size() + " items");
                }
                array.insert(index, value);
            }
            default -> throw failed("\"" + path.head() + "\" is neither an object nor an array");
        }
    }

    private void remove(JsonPointer path) {
        if (path.matches()) {
            throw failed("the whole object cannot be removed");
        }
        find(path);
        if (find(path.head()) instanceof ArrayNode array) {
            array.remove(path.last().getMatchingIndex());
        } else {
            ((ObjectNode) find(path.head())).remove(path.last().getMatchingProperty());
        }
    }

    private void move(JsonPointer from, JsonPointer path) {
        if (path.toString().startsWith(from + "/")) {
            throw failed("\"" + from + "\" cannot become a part of itself");
        }
        JsonNode moved = find(from);
        remove(from);
        add(path, moved);
    }

    private JsonNode copy(JsonNode value) {
        copiedCharacters += value.toString().length();
        if (copiedCharacters > MAX_COPIED_CHARACTERS) {
            throw failed(
                    "the copies of a patch may add " + MAX_COPIED_CHARACTERS + " bytes, these add " + copiedCharacters);
        }
        return value.deepCopy();
    }

    private JsonNode find(JsonPointer path) {
        JsonNode found = root.at(path);
        if (found.isMissingNode()) {
            throw failed("path \"" + path + "\" does not exist");
        }
        return found;
    }

    private static JsonPointer pointer(JsonNode operation, String field) {
        JsonNode text = operation.path(field);
        if (!text.isTextual() || !(text.asText().isEmpty() || text.asText().startsWith("/"))) {
            throw ApiException.badRequest(
                    "JSON patch operation: \"" + field + "\" must be a JSON pointer, found " + text);
        }
        return JsonPointer.compile(text.asText());
    }

    private static JsonNode value(JsonNode operation) {
        if (!operation.has("value")) {
            throw ApiException.badRequest(
                    "JSON patch operation \"" + operation.path("op").asText() + "\" needs a value");
        }
        return operation.get("value").deepCopy();
    }

    private static int depth(JsonPointer path) {
        int depth = 0;
        for (JsonPointer rest = path; !rest.matches(); rest = rest.tail()) {
            depth++;
        }
        return depth;
    }

    private static int depth(JsonNode value) {
        int inside = 0;
        for (JsonNode each : value) {
            inside = Math.max(inside, depth(each));
        }
        return value.isContainerNode() ? inside + 1 : 0;
    }

    private static boolean sameScalar(JsonNode one, JsonNode other) {
        return (one.isNumber() && other.isNumber())
                ? one.decimalValue().compareTo(other.decimalValue()) == 0
                : one.equals(other);
    }

    private ApiException failed(String why) {
        return ApiException.of(
                422,
                "Invalid",
                "the server rejected our request due to an error in our request: " + current + ": " + why);
    }
}
