// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.Cause;

/**
 * Common field checks. Each failure adds a {@link Cause} with Kubernetes' wording. Range and enum checks skip missing
 * fields and rely on the decoder to have checked JSON types.
 */
final class FieldChecks {
    static final int MAX_PORT = 65_535;
    static final long MAX_INT = Integer.MAX_VALUE;

    private static final int MAX_PORT_NAME = 15;
    private static final int MAX_MODE = 0777;
    private static final Pattern PORT_NAME = Pattern.compile("(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*");
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,9})%");

    private final List<Cause> causes;

    FieldChecks(List<Cause> causes) {
        this.causes = causes;
    }

    void add(Cause cause) {
        causes.add(cause);
    }

    void add(Optional<Cause> cause) {
        cause.ifPresent(causes::add);
    }

    List<Cause> causes() {
        return causes;
    }

    void each(JsonNode object, String at, String field, BiConsumer<JsonNode, String> check) {
        JsonNode list = object.path(field);
        for (int i = 0; i < list.size(); i++) {
            check.accept(list.get(i), path(at, field) + "[" + i + "]");
        }
    }

    /** Requires a DNS label that is not among {@code names}, and adds it to them. */
    void uniqueName(JsonNode object, String at, Set<String> names) {
        String name = object.path("name").asText("");
        if (required(object, at, "name")) {
            add(Names.label(at + ".name", name));
            unique(name, at + ".name", names);
        }
    }

    void unique(String value, String at, Set<String> seen) {
        if (!seen.add(value)) {
            causes.add(Cause.duplicate(at, '"' + value + '"'));
        }
    }

    /** Validates the operator of a selector's expression, and whether it has values. */
    void selectorOperator(JsonNode expression, String at) {
        String operator = expression.path("operator").asText("");
        boolean hasValues = !expression.path("values").isEmpty();
        switch (operator) {
            case "In", "NotIn" -> {
                if (!hasValues) {
                    add(Cause.required(at + ".values", "must be specified when `operator` is 'In' or 'NotIn'"));
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (hasValues) {
                    add(Cause.forbidden(
                            at + ".values", "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
                }
            }
            default -> add(Cause.invalidText(at + ".operator", operator, "not a valid selector operator"));
        }
    }

    void immutable(JsonNode next, JsonNode before, String at, String... names) {
        for (String name : names) {
            JsonNode value = next.path(name);
            if (!value.equals(before.path(name))) {
                causes.add(Cause.invalid(
                        path(at, name), value.isMissingNode() ? "null" : value.toString(), "field is immutable"));
            }
        }
    }

    void notNegative(JsonNode object, String at, String... names) {
        for (String name : names) {
            atLeast(object, at, name, 0);
        }
    }

    /** Validates a count or percentage and returns its number, or -1 if it is missing or malformed. */
    long countOrPercent(JsonNode object, String at, String field, boolean atMostAll) {
        JsonNode value = object.path(field);
        if (!value.isTextual()) {
            atLeast(object, at, field, 0);
            if (value.isNumber() && !value.isInt()) {
                causes.add(
                        Cause.invalid(path(at, field), value.asText(), "must be an integer or percentage (e.g '5%')"));
            }
            return value.asLong(-1);
        }
        Matcher percent = PERCENT.matcher(value.asText());
        if (!percent.matches()) {
            causes.add(
                    Cause.invalidText(
                            path(at, field),
                            value.asText(),
                            "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%')"));
            return -1;
        }
        long number = Long.parseLong(percent.group(1));
        if (atMostAll && number > 100) {
            causes.add(Cause.invalidText(path(at, field), value.asText(), "must not be greater than 100%"));
        }
        return number;
    }

    void nameAtMost(JsonNode object, int length) {
        if (Meta.name(object).length() > length) {
            causes.add(Cause.invalidText(
                    "metadata.name", Meta.name(object), "must be no more than " + length + " characters"));
        }
    }

    private static String path(String at, String field) {
        return at.isEmpty() ? field : at + "." + field;
    }

    /** Returns whether the field is non-empty, and adds a cause if not. */
    boolean required(JsonNode object, String at, String field) {
        boolean there = !object.path(field).asText("").isEmpty()
                || (object.path(field).isContainerNode() && !object.path(field).isEmpty());
        if (!there) {
            causes.add(Cause.required(path(at, field), ""));
        }
        return there;
    }

    void oneOf(JsonNode object, String at, String field, String... accepted) {
        JsonNode value = object.path(field);
        if (value.isTextual() && !Arrays.asList(accepted).contains(value.asText())) {
            causes.add(Cause.notSupported(path(at, field), value.asText(), Arrays.asList(accepted)));
        }
    }

    void atLeast(JsonNode object, String at, String field, long least) {
        JsonNode value = object.path(field);
        if (value.isNumber() && value.asLong() < least) {
            causes.add(Cause.invalid(
                    at + "." + field,
                    value.asText(),
                    "must be greater than " + (least == 0 ? "or equal to 0" : Long.toString(least - 1))));
        }
    }

    void between(JsonNode object, String at, String field, long least, long most) {
        JsonNode value = object.path(field);
        if (value.isNumber() && (value.asLong() < least || value.asLong() > most)) {
            causes.add(Cause.invalid(
                    at + "." + field, value.asText(), "must be between " + least + " and " + most + ", inclusive"));
        }
    }

    void mode(JsonNode object, String at, String field) {
        JsonNode value = object.path(field);
        if (value.isNumber() && (value.asLong() < 0 || value.asLong() > MAX_MODE)) {
            causes.add(Cause.invalid(
                    at + "." + field, value.asText(), "must be a number between 0 and 0777 (octal), both inclusive"));
        }
    }

    /** Validates a port number or name. */
    void portReference(JsonNode port, String at) {
        if (port.isTextual()) {
            portName(port.asText(), at);
        } else if (port.asLong(0) < 1 || port.asLong() > MAX_PORT) {
            causes.add(Cause.invalid(at, port.asText("0"), "must be between 1 and 65535, inclusive"));
        }
    }

    void portName(String name, String at) {
        if (name.length() > MAX_PORT_NAME) {
            causes.add(Cause.invalidText(at, name, "must be no more than 15 characters"));
        } else if (!PORT_NAME.matcher(name).matches()) {
            causes.add(Cause.invalidText(
                    at,
                    name,
                    "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-), at least one letter (a-z), and"
                            + " must not begin or end with a hyphen or contain two of them in a row"));
        }
    }

    /** Requires a relative path without {@code ..}. */
    void pathBelow(JsonNode object, String at, String field) {
        String path = object.path(field).asText("");
        if (path.startsWith("/")) {
            causes.add(Cause.invalidText(at + "." + field, path, "must be a relative path"));
        }
        if (Arrays.asList(path.split("/", -1)).contains("..")) {
            causes.add(Cause.invalidText(at + "." + field, path, "must not contain '..'"));
        }
    }

    void exactlyOne(JsonNode object, String at, List<String> fields) {
        long there = fields.stream().filter(object::has).count();
        if (there == 0) {
            causes.add(Cause.invalidText(at, "", "must specify one of: " + String.join(", ", fields)));
        } else if (there > 1) {
            causes.add(Cause.invalidText(at, "", "may not have more than one field specified at a time"));
        }
    }
}
