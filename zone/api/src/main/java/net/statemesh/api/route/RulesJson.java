// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Parses, writes and merges rules in their JSON annotation form. Parsing checks only field names and types, so callers
 * must also apply {@code RuleValidation}.
 */
public final class RulesJson {
    /** Rejects unknown fields, because a misspelled rule may be one that restricts access. */
    private static final ObjectMapper STRICT = Json.strict()
            .rebuild()
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1;

                @Override
                public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated type) {
                    return JsonIgnoreProperties.Value.empty();
                }
            })
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    private RulesJson() {}

    /** Throws IllegalArgumentException for invalid JSON. */
    public static RouteRules read(String json) {
        return read(json, RouteRules.class);
    }

    /** Parses a type that contains rules. */
    public static <T> T read(String json, Class<T> type) {
        try {
            return Optional.ofNullable(STRICT.readValue(json, type))
                    .orElseThrow(() -> new IllegalArgumentException("it is not an object"));
        } catch (UnrecognizedPropertyException e) {
            throw new IllegalArgumentException("there is no rule '" + e.getPropertyName() + "'", e);
        } catch (MismatchedInputException e) {
            throw new IllegalArgumentException(mismatch(e), e);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    private static String mismatch(MismatchedInputException e) {
        String rule = e.getPath().stream()
                .map(JsonMappingException.Reference::getFieldName)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("."));
        if (rule.isEmpty() || e.getTargetType() == null) {
            return "it must be one JSON object";
        }
        String accepted = switch (e.getTargetType().getSimpleName()) {
            case "Integer", "Long" -> "a whole number";
            case "Boolean" -> "true or false";
            case "String" -> "a text";
            case "ArrayList" -> "a list";
            default -> "an object with its fields";
        };
        return rule + (e instanceof InvalidFormatException wrong ? " is '" + wrong.getValue() + "'" : "")
                + ": the accepted value is " + accepted;
    }

    public static String text(Object holder) {
        return STRICT.valueToTree(holder).toString();
    }

    /**
     * Merges the rules of a whole Ingress ({@code common}) with those of one of its paths ({@code own}). Header rules
     * and pages are merged name by name. For any other rule, {@code own} replaces {@code common}.
     */
    public static RouteRules over(RouteRules common, RouteRules own) {
        ObjectNode merged = tree(common).setAll(tree(own));
        merged.set("requestHeaders", STRICT.valueToTree(over(common.requestHeaders(), own.requestHeaders())));
        merged.set("responseHeaders", STRICT.valueToTree(over(common.responseHeaders(), own.responseHeaders())));
        common.pages()
                .forEach((key, page) ->
                        merged.withObjectProperty("pages").put(key, own.pages().getOrDefault(key, page)));
        return STRICT.convertValue(merged, RouteRules.class);
    }

    /** The effect of applying {@code common} first and {@code own} second. */
    private static @Nullable HeaderRules over(@Nullable HeaderRules common, @Nullable HeaderRules own) {
        if (common == null || own == null) {
            return own == null ? common : own;
        }
        Map<String, String> set = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, String> add = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        set.putAll(common.set());
        add.putAll(common.add());
        Stream.concat(own.remove().stream(), own.set().keySet().stream()).forEach(name -> {
            set.remove(name);
            add.remove(name);
        });
        set.putAll(own.set());
        own.add().forEach((name, value) -> add.merge(name, value, (first, second) -> first + ", " + second));
        return new HeaderRules(
                set,
                add,
                Stream.concat(common.remove().stream(), own.remove().stream())
                        .distinct()
                        .toList());
    }

    public static ObjectNode tree(RouteRules rules) {
        return STRICT.valueToTree(rules);
    }
}
