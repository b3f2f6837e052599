// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.kube.embedded.status.Cause;

/** Validates a pod's scheduling constraints. */
final class PlacementValidation {
    private final FieldChecks fields;
    private final List<Cause> causes;

    PlacementValidation(FieldChecks fields, List<Cause> causes) {
        this.fields = fields;
        this.causes = causes;
    }

    void check(JsonNode spec, String at) {
        Names.labels(at + ".nodeSelector", spec.path("nodeSelector"), causes);
        tolerations(spec.path("tolerations"), at + ".tolerations");
        nodeAffinity(spec.at("/affinity/nodeAffinity"), at + ".affinity.nodeAffinity");
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            podAffinity(spec.path("affinity").path(kind), at + ".affinity." + kind);
        }
        spread(spec.path("topologySpreadConstraints"), at + ".topologySpreadConstraints");
        gates(spec, at);
    }

    private void tolerations(JsonNode tolerations, String at) {
        for (int i = 0; i < tolerations.size(); i++) {
            JsonNode toleration = tolerations.get(i);
            String here = at + "[" + i + "]";
            String key = toleration.path("key").asText("");
            String operator = toleration.path("operator").asText("");
            fields.oneOf(toleration, here, "effect", "", "NoExecute", "NoSchedule", "PreferNoSchedule");
            fields.oneOf(toleration, here, "operator", "", "Equal", "Exists");
            if (!key.isEmpty()) {
                fields.add(Names.qualifiedName(here + ".key", key));
            } else if (!operator.equals("Exists")) {
                fields.add(Cause.invalidText(
                        here + ".operator",
                        operator,
                        "operator must be Exists when `key` is empty, which means \"match all values and all keys\""));
            }
            if (operator.equals("Exists")
                    && !toleration.path("value").asText("").isEmpty()) {
                fields.add(Cause.invalidText(
                        here + ".operator",
                        toleration.path("value").asText(),
                        "value must be empty when `operator` is 'Exists'"));
            }
            if (toleration.has("tolerationSeconds")
                    && !toleration.path("effect").asText("").equals("NoExecute")) {
                fields.add(Cause.invalidText(
                        here + ".effect",
                        toleration.path("effect").asText(""),
                        "effect must be 'NoExecute' when `tolerationSeconds` is set"));
            }
        }
    }

    private void nodeAffinity(JsonNode affinity, String at) {
        JsonNode required = affinity.path("requiredDuringSchedulingIgnoredDuringExecution");
        String here = at + ".requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
        if (required.isObject() && required.path("nodeSelectorTerms").isEmpty()) {
            fields.add(Cause.required(here, "must have at least one node selector term"));
        }
        for (int i = 0; i < required.path("nodeSelectorTerms").size(); i++) {
            term(required.path("nodeSelectorTerms").get(i), here + "[" + i + "]");
        }
        JsonNode preferred = affinity.path("preferredDuringSchedulingIgnoredDuringExecution");
        for (int i = 0; i < preferred.size(); i++) {
            String one = at + ".preferredDuringSchedulingIgnoredDuringExecution[" + i + "]";
            fields.between(preferred.get(i), one, "weight", 1, 100);
            term(preferred.get(i).path("preference"), one + ".preference");
        }
    }

    private void term(JsonNode term, String at) {
        JsonNode expressions = term.path("matchExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            String here = at + ".matchExpressions[" + i + "]";
            JsonNode expression = expressions.get(i);
            String operator = expression.path("operator").asText("");
            int values = expression.path("values").size();
            fields.add(Names.qualifiedName(here + ".key", expression.path("key").asText("")));
            switch (operator) {
                case "In", "NotIn" -> {
                    if (values == 0) {
                        fields.add(Cause.required(
                                here + ".values", "must be specified when `operator` is 'In' or 'NotIn'"));
                    }
                }
                case "Exists", "DoesNotExist" -> {
                    if (values > 0) {
                        fields.add(Cause.forbidden(
                                here + ".values",
                                "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
                    }
                }
                case "Gt", "Lt" -> {
                    if (values != 1) {
                        fields.add(Cause.required(
                                here + ".values", "must be specified single value when `operator` is 'Lt' or 'Gt'"));
                    }
                }
                default -> fields.add(Cause.invalidText(here + ".operator", operator, "not a valid selector operator"));
            }
        }
    }

    private void podAffinity(JsonNode affinity, String at) {
        JsonNode required = affinity.path("requiredDuringSchedulingIgnoredDuringExecution");
        for (int i = 0; i < required.size(); i++) {
            fields.required(
                    required.get(i), at + ".requiredDuringSchedulingIgnoredDuringExecution[" + i + "]", "topologyKey");
        }
        JsonNode preferred = affinity.path("preferredDuringSchedulingIgnoredDuringExecution");
        for (int i = 0; i < preferred.size(); i++) {
            String here = at + ".preferredDuringSchedulingIgnoredDuringExecution[" + i + "]";
            fields.between(preferred.get(i), here, "weight", 1, 100);
            fields.required(preferred.get(i).path("podAffinityTerm"), here + ".podAffinityTerm", "topologyKey");
        }
    }

    private void spread(JsonNode constraints, String at) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < constraints.size(); i++) {
            JsonNode constraint = constraints.get(i);
            String here = at + "[" + i + "]";
            fields.atLeast(constraint, here, "maxSkew", 1);
            fields.required(constraint, here, "topologyKey");
            fields.oneOf(constraint, here, "whenUnsatisfiable", "DoNotSchedule", "ScheduleAnyway");
            String pair = "{" + constraint.path("topologyKey").asText() + ", "
                    + constraint.path("whenUnsatisfiable").asText() + "}";
            if (!seen.add(pair)) {
                fields.add(Cause.duplicate(here + ".{topologyKey, whenUnsatisfiable}", '"' + pair + '"'));
            }
        }
    }

    private void gates(JsonNode spec, String at) {
        JsonNode gates = spec.path("schedulingGates");
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < gates.size(); i++) {
            String name = gates.get(i).path("name").asText("");
            String here = at + ".schedulingGates[" + i + "]";
            fields.add(Names.qualifiedName(here, name));
            if (!seen.add(name)) {
                fields.add(Cause.duplicate(here, '"' + name + '"'));
            }
        }
        if (!gates.isEmpty() && !spec.path("nodeName").asText("").isEmpty()) {
            fields.add(Cause.forbidden(at + ".nodeName", "cannot be set until all schedulingGates have been cleared"));
        }
    }
}
