// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one requirement of a Kubernetes selector against a label's value, which is null if the label is missing. An
 * unknown operator matches nothing. Each caller decides what a null or empty selector means.
 */
public final class LabelMatcher {
    private LabelMatcher() {}

    /** Accepts the operators of a label selector (meta/v1). */
    public static boolean matches(String operator, List<String> values, @Nullable String label) {
        return switch (operator) {
            case "In" -> label != null && values.contains(label);
            case "NotIn" -> label == null || !values.contains(label);
            case "Exists" -> label != null;
            case "DoesNotExist" -> label == null;
            default -> false;
        };
    }

    /** Also accepts {@code Gt} and {@code Lt}, which match only an integer label, against exactly one integer. */
    public static boolean matchesOrCompares(String operator, List<String> values, @Nullable String label) {
        return switch (operator) {
            case "Gt" -> compare(label, values) > 0;
            case "Lt" -> compare(label, values) < 0;
            default -> matches(operator, values, label);
        };
    }

    private static int compare(@Nullable String label, List<String> values) {
        try {
            return label == null || values.size() != 1
                    ? 0
                    : Long.compare(Long.parseLong(label), Long.parseLong(values.getFirst()));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
