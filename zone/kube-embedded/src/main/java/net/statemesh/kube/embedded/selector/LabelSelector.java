// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.selector;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.machine.LabelMatcher;

/** A label selector in the form of the {@code labelSelector} parameter: equality-based and set-based requirements. */
public record LabelSelector(List<Requirement> requirements) {
    public static final LabelSelector EVERYTHING = new LabelSelector(List.of());
    static final int MAX_REQUIREMENTS = 256;

    private static final Pattern SET = Pattern.compile("(\\S+)\\s+(in|notin)\\s*\\(([^)]*)\\)");
    private static final Pattern EQUALITY = Pattern.compile("([^=!<>\\s]+)\\s*(==|=|!=|<|>)\\s*(\\S*)");
    private static final Pattern EXISTS = Pattern.compile("(!?)\\s*([^=!<>\\s(),]+)");
    private static final Pattern COMMA = Pattern.compile(",(?![^(]*\\))");

    record Requirement(String key, String operator, List<String> values) {
        boolean matches(JsonNode labels) {
            return LabelMatcher.matchesOrCompares(
                    operator, values, labels.path(key).textValue());
        }
    }

    public static LabelSelector parse(String text) {
        if (text.isBlank()) {
            return EVERYTHING;
        }
        List<Requirement> requirements = new ArrayList<>();
        for (String part : COMMA.split(text, -1)) {
            requirements.add(requirement(part.strip(), text));
        }
        if (requirements.size() > MAX_REQUIREMENTS) {
            throw unparsable(text, "at most " + MAX_REQUIREMENTS + " requirements are accepted");
        }
        return new LabelSelector(List.copyOf(requirements));
    }

    /** Converts {@code matchLabels} and {@code matchExpressions} to the query parameter syntax. */
    public static String text(JsonNode selector) {
        return Stream.concat(
                        selector.path("matchLabels")
                                .propertyStream()
                                .map(each ->
                                        each.getKey() + "=" + each.getValue().asText()),
                        selector.path("matchExpressions").valueStream().map(LabelSelector::expression))
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static String expression(JsonNode expression) {
        String key = expression.path("key").asText();
        String values = expression
                .path("values")
                .valueStream()
                .map(JsonNode::asText)
                .sorted()
                .collect(Collectors.joining(",", "(", ")"));
        return switch (expression.path("operator").asText()) {
            case "In" -> key + " in " + values;
            case "NotIn" -> key + " notin " + values;
            case "DoesNotExist" -> "!" + key;
            default -> key;
        };
    }

    /** Returns a workload's selector as text. A ReplicationController's selector is a plain label map. */
    public static String ofWorkload(JsonNode workload) {
        JsonNode selector = workload.at("/spec/selector");
        boolean plain = workload.path("kind").asText().equals("ReplicationController");
        return text(plain ? Json.object().set("matchLabels", selector) : selector);
    }

    public boolean matches(JsonNode object) {
        JsonNode labels = Meta.labels(object);
        for (Requirement requirement : requirements) {
            if (!requirement.matches(labels)) {
                return false;
            }
        }
        return true;
    }

    private static Requirement requirement(String part, String whole) {
        Matcher set = SET.matcher(part);
        if (set.matches()) {
            List<String> values = Arrays.stream(set.group(3).split(",", -1))
                    .map(String::strip)
                    .toList();
            return new Requirement(set.group(1), set.group(2).equals("in") ? "In" : "NotIn", values);
        }
        Matcher equality = EQUALITY.matcher(part);
        if (equality.matches()) {
            return new Requirement(equality.group(1), operator(equality.group(2)), List.of(equality.group(3)));
        }
        Matcher exists = EXISTS.matcher(part);
        if (exists.matches()) {
            return new Requirement(exists.group(2), exists.group(1).isEmpty() ? "Exists" : "DoesNotExist", List.of());
        }
        throw unparsable(
                whole,
                "found '" + part + "', expected: key, !key, key=value, key!=value, key in (a,b) or key notin (a,b)");
    }

    private static String operator(String sign) {
        return switch (sign) {
            case "!=" -> "NotIn";
            case "<" -> "Lt";
            case ">" -> "Gt";
            default -> "In";
        };
    }

    private static ApiException unparsable(String text, String why) {
        return ApiException.badRequest("unable to parse requirement: \"" + text + "\": " + why);
    }
}
