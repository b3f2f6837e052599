// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.machine.LabelMatcher;
import org.jspecify.annotations.Nullable;

/** Kubernetes' label selectors (meta/v1). */
public final class LabelSelectors {
    private LabelSelectors() {}

    /** An absent selector matches nothing, an empty one everything. */
    public static boolean matches(@Nullable LabelSelector selector, Map<String, String> labels) {
        return selector != null
                && labels.entrySet().containsAll(exact(selector).entrySet())
                && selector.getMatchExpressions().stream()
                        .allMatch(wanted -> LabelMatcher.matches(
                                wanted.getOperator(), wanted.getValues(), labels.get(wanted.getKey())));
    }

    public static boolean matches(@Nullable LabelSelector selector, HasMetadata object) {
        return matches(selector, ObjectMetadata.labels(object));
    }

    /** Returns the canonical query form, for example {@code app=web,tier in (a,b)}. */
    public static String text(LabelSelector selector) {
        return Stream.concat(
                        exact(selector).entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()),
                        selector.getMatchExpressions().stream().map(LabelSelectors::text))
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** Returns the selector's matchLabels. */
    public static Map<String, String> exact(LabelSelector selector) {
        return Objects.requireNonNullElse(selector.getMatchLabels(), Map.of());
    }

    private static String text(LabelSelectorRequirement expression) {
        return switch (expression.getOperator()) {
            case "Exists" -> expression.getKey();
            case "DoesNotExist" -> "!" + expression.getKey();
            default ->
                expression.getKey() + " " + expression.getOperator().toLowerCase(Locale.ROOT) + " ("
                        + String.join(",", expression.getValues()) + ")";
        };
    }
}
