// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.PlanText;
import net.statemesh.console.http.ConsoleErrors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object. A null value is the same as an absent one. Errors never quote a value, which can
 * be a secret.
 */
public final class RequestFields {
    private final JsonNode object;
    private final String prefix;

    /** @param prefix the object's place in the body, such as {@code volumes[0].} */
    public RequestFields(JsonNode object, String prefix, List<String> accepted) {
        if (!object.isObject()) {
            throw invalid(
                    prefix.isEmpty() ? "The body" : "'" + prefix.replaceFirst("\\.$", "") + "'",
                    "is not an object",
                    accepted);
        }
        object.fieldNames().forEachRemaining(name -> {
            if (!accepted.contains(name)) {
                throw invalid(
                        "The field '" + prefix + PlanText.printable(name) + "'", "is not accepted here", accepted);
            }
        });
        this.object = object;
        this.prefix = prefix;
    }

    public boolean has(String name) {
        return object.hasNonNull(name);
    }

    public Optional<RequestFields> object(String name, List<String> accepted) {
        return has(name)
                ? Optional.of(new RequestFields(object.get(name), prefix + name + ".", accepted))
                : Optional.empty();
    }

    public String required(String name) {
        String text = text(name);
        if (text == null) {
            throw ConsoleErrors.invalid(prefix + name, "a string");
        }
        return text;
    }

    public @Nullable String text(String name) {
        return checked(name, JsonNode::isTextual, "a string").textValue();
    }

    public @Nullable Integer number(String name) {
        JsonNode value = checked(name, JsonNode::isInt, "a whole number");
        return value.isInt() ? value.intValue() : null;
    }

    public boolean flag(String name) {
        return checked(name, JsonNode::isBoolean, "true or false").booleanValue();
    }

    public List<JsonNode> list(String name) {
        return checked(name, JsonNode::isArray, "a list").valueStream().toList();
    }

    public List<String> texts(String name) {
        return checked(name, value -> value.isArray() && hasOnlyTexts(value), "a list of strings")
                .valueStream()
                .map(JsonNode::textValue)
                .toList();
    }

    public Map<String, String> textsByName(String name) {
        Map<String, String> texts = new LinkedHashMap<>();
        checked(name, value -> value.isObject() && hasOnlyTexts(value), "an object whose values are strings")
                .forEachEntry((key, value) -> texts.put(key, value.textValue()));
        return texts;
    }

    private JsonNode checked(String name, Predicate<JsonNode> fits, String accepted) {
        JsonNode value = object.path(name);
        if (object.hasNonNull(name) && !fits.test(value)) {
            throw ConsoleErrors.invalid(prefix + name, accepted);
        }
        return value;
    }

    private static boolean hasOnlyTexts(JsonNode container) {
        return container.valueStream().allMatch(JsonNode::isTextual);
    }

    private static StateMeshException invalid(String subject, String fault, List<String> accepted) {
        return new StateMeshException(
                ConsoleErrors.INVALID,
                subject + " " + fault + ".",
                "send an object with some of these fields: " + String.join(", ", accepted));
    }
}
