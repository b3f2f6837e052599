// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.machine.LabelMatcher;
import org.jspecify.annotations.Nullable;

/** Evaluates a pod's {@code nodeSelector} and required node affinity (Kubernetes API, core/v1). */
final class NodeSelection {
    private NodeSelection() {}

    static boolean isConstrained(PodSpec spec) {
        return !labels(spec).isEmpty() || affinity(spec).isPresent();
    }

    static boolean allows(PodSpec spec, String nodeName, Map<String, String> nodeLabels) {
        return nodeLabels.entrySet().containsAll(labels(spec).entrySet())
                && affinity(spec)
                        .map(selector -> selector.getNodeSelectorTerms().stream()
                                .anyMatch(term -> matches(term, nodeName, nodeLabels)))
                        .orElse(true);
    }

    private static Map<String, String> labels(PodSpec spec) {
        return spec.getNodeSelector() == null ? Map.of() : spec.getNodeSelector();
    }

    private static Optional<NodeSelector> affinity(PodSpec spec) {
        return Optional.ofNullable(spec.getAffinity())
                .map(Affinity::getNodeAffinity)
                .map(nodes -> nodes.getRequiredDuringSchedulingIgnoredDuringExecution());
    }

    /** An empty term matches nothing. */
    private static boolean matches(NodeSelectorTerm term, String nodeName, Map<String, String> nodeLabels) {
        List<NodeSelectorRequirement> labels = term.getMatchExpressions();
        List<NodeSelectorRequirement> fields = term.getMatchFields();
        return !(labels.isEmpty() && fields.isEmpty())
                && labels.stream().allMatch(label -> matches(label, nodeLabels.get(label.getKey())))
                && fields.stream().allMatch(field -> matches(field, nodeName));
    }

    private static boolean matches(NodeSelectorRequirement wanted, @Nullable String value) {
        return switch (wanted.getOperator()) {
            case "Gt" -> number(value) > number(wanted.getValues().getFirst());
            case "Lt" ->
                value != null && number(value) < number(wanted.getValues().getFirst());
            default -> LabelMatcher.matches(wanted.getOperator(), wanted.getValues(), value);
        };
    }

    /** Unlike the scheduler, the agent orders a value that is not an integer below all integers. */
    private static long number(@Nullable String value) {
        return value != null && value.matches("-?\\d{1,18}") ? Long.parseLong(value) : Long.MIN_VALUE;
    }
}
