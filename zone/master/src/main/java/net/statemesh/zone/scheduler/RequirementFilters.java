// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.api.Labels;
import net.statemesh.machine.LabelMatcher;
import org.jspecify.annotations.Nullable;

/** The filters for node selectors, required node affinity and unsupported rules. */
final class RequirementFilters {
    private static final Map<String, String> NAMES = Map.of(
            Labels.NODE_CLASS, "class",
            Labels.NODE_DISK, "disk",
            Labels.NODE_GPU, "GPUs",
            Labels.NODE_ADDRESS, "address",
            Labels.NODE_VIRTUALISATION, "virtualisation",
            Labels.REGION, "region",
            Labels.ZONE, "zone");

    private RequirementFilters() {}

    static @Nullable String selector(Demands pod, NodeFacts node) {
        if (pod.nodeSelector().isEmpty()) {
            return null;
        }
        String missing = pod.nodeSelector().entrySet().stream()
                .filter(wanted -> !wanted.getValue().equals(node.labels().get(wanted.getKey())))
                .sorted(Map.Entry.comparingByKey())
                .map(wanted -> describe(wanted.getKey(), wanted.getValue()))
                .collect(Collectors.joining(", "));
        return missing.isEmpty() ? null : "lack " + missing;
    }

    static @Nullable String affinity(Demands pod, NodeFacts node) {
        if (pod.terms().isEmpty() || pod.terms().stream().anyMatch(term -> matches(term, node))) {
            return null;
        }
        return "lack "
                + pod.terms().stream()
                        .map(term -> term.getMatchExpressions().stream()
                                .filter(expression -> !matches(expression, node))
                                .map(RequirementFilters::describe)
                                .collect(Collectors.joining(", ")))
                        .collect(Collectors.joining(" or "));
    }

    /** Rejects every node for a pod with an unsupported rule, rather than violate it. */
    static @Nullable String known(Demands pod, NodeFacts node) {
        return pod.unknown().isEmpty()
                ? null
                : "not usable: this scheduler does not know " + String.join(" and ", pod.unknown());
    }

    private static boolean matches(NodeSelectorTerm term, NodeFacts node) {
        boolean empty =
                term.getMatchExpressions().isEmpty() && term.getMatchFields().isEmpty();
        return !empty
                && term.getMatchExpressions().stream().allMatch(expression -> matches(expression, node))
                && term.getMatchFields().stream().allMatch(field -> matches(field, node.name()));
    }

    private static boolean matches(NodeSelectorRequirement expression, NodeFacts node) {
        return matches(expression, node.labels().get(expression.getKey()));
    }

    private static boolean matches(NodeSelectorRequirement expression, @Nullable String value) {
        return LabelMatcher.matchesOrCompares(expression.getOperator(), expression.getValues(), value);
    }

    private static String describe(NodeSelectorRequirement expression) {
        String name = NAMES.getOrDefault(expression.getKey(), "label " + expression.getKey());
        String values = String.join(" or ", expression.getValues());
        return switch (expression.getOperator()) {
            case "In" -> name + " " + values;
            case "NotIn" -> name + " other than " + values;
            case "Gt" -> expression.getKey().equals(Labels.NODE_GPU) ? gpus(values) : name + " above " + values;
            case "Lt" -> name + " below " + values;
            default -> name + " " + expression.getOperator();
        };
    }

    private static String gpus(String above) {
        long wanted = WholeNumber.of(above) + 1;
        return wanted == 1 ? "a GPU" : wanted + " GPUs";
    }

    private static String describe(String label, String value) {
        if (label.startsWith(Labels.NODE_CPU_FEATURE_PREFIX)) {
            return "CPU feature " + label.substring(Labels.NODE_CPU_FEATURE_PREFIX.length());
        }
        if (label.equals(Labels.NODE_VIRTUALISATION)) {
            return "virtualisation";
        }
        return NAMES.getOrDefault(label, "label " + label) + " " + value;
    }
}
