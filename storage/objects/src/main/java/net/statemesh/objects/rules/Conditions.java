// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.Numbers;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;

/** The Condition element of a policy statement. */
final class Conditions {
    private static final Pattern OPERATOR = Pattern.compile(
            "(String|Numeric)(Not)?(Equals|EqualsIgnoreCase|Like|LessThan|LessThanEquals|GreaterThan|GreaterThanEquals)(IfExists)?");

    private Conditions() {}

    /** A statement applies only if all of the returned tests pass. */
    static List<Predicate<Policy.Request>> parse(JsonNode condition) {
        if (!condition.isObject() || !condition.valueStream().allMatch(keys -> keys.isObject() && !keys.isEmpty())) {
            throw Policy.malformed("Condition must map operators to condition keys and their values.");
        }
        List<Predicate<Policy.Request>> tests = new ArrayList<>();
        condition.forEachEntry((operator, keys) -> keys.forEachEntry(
                (key, values) -> tests.add(test(operator, ConditionKey.parse(key), Policy.texts(key, values)))));
        return tests;
    }

    private static Predicate<Policy.Request> test(String operator, ConditionKey key, List<String> values) {
        if (operator.equals("Null") && List.of("true", "false").containsAll(values)) {
            return request -> values.contains(String.valueOf(request.values().apply(key) == null));
        }
        Matcher parts = OPERATOR.matcher(operator);
        if (!parts.matches()) {
            throw unsupported(operator);
        }
        List<Predicate<String>> matchers = values.stream()
                .map(value -> matcher(parts.group(1) + parts.group(3), value))
                .toList();
        boolean isNegated = parts.group(2) != null;
        boolean passesIfMissing = isNegated || parts.group(4) != null;
        return request -> {
            String actual = request.values().apply(key);
            return actual == null
                    ? passesIfMissing
                    : matchers.stream().anyMatch(matcher -> matcher.test(actual)) != isNegated;
        };
    }

    private static Predicate<String> matcher(String operator, String expected) {
        return switch (operator) {
            case "StringEquals" -> expected::equals;
            case "StringEqualsIgnoreCase" -> expected::equalsIgnoreCase;
            case "StringLike" -> actual -> Wildcard.matches(expected, actual);
            case "NumericEquals" -> numeric(expected, 0, 0);
            case "NumericLessThan" -> numeric(expected, -1, -1);
            case "NumericLessThanEquals" -> numeric(expected, -1, 0);
            case "NumericGreaterThan" -> numeric(expected, 1, 1);
            case "NumericGreaterThanEquals" -> numeric(expected, 0, 1);
            default -> throw unsupported(operator);
        };
    }

    /**
     * Passes if the sign of the comparison is between the bounds. An actual value that is not a number refuses the
     * request.
     */
    private static Predicate<String> numeric(String expected, int lowest, int highest) {
        if (!expected.matches("-?\\d{1,18}")) {
            throw Policy.malformed("The value '" + expected + "' of a numeric condition must be a whole number.");
        }
        return actual -> {
            int sign = Integer.signum(Long.compare(
                    Numbers.parse("A value that the policy tests", actual, 0, Long.MAX_VALUE),
                    Long.parseLong(expected)));
            return sign >= lowest && sign <= highest;
        };
    }

    private static S3Exception unsupported(String operator) {
        return S3Error.NOT_IMPLEMENTED.with("The condition operator '" + operator
                + "' is not implemented. Use a String or Numeric operator, or Null with true or false.");
    }
}
