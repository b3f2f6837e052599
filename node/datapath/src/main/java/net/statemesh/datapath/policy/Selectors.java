// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Evaluates Kubernetes label selectors. */
final class Selectors {
    private Selectors() {}

    /** A null or empty selector matches everything. */
    static boolean matches(@Nullable LabelSelector selector, Map<String, String> labels) {
        return selector == null
                || (Objects.requireNonNullElse(selector.getMatchLabels(), Map.<String, String>of()).entrySet().stream()
                                .allMatch(wanted -> wanted.getValue().equals(labels.get(wanted.getKey())))
                        && selector.getMatchExpressions().stream().allMatch(wanted -> matches(wanted, labels)));
    }

    private static boolean matches(LabelSelectorRequirement wanted, Map<String, String> labels) {
        String value = labels.get(wanted.getKey());
        return switch (wanted.getOperator()) {
            case "In" -> value != null && wanted.getValues().contains(value);
            // NotIn also matches a missing label.
            case "NotIn" -> value == null || !wanted.getValues().contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> false;
        };
    }
}
