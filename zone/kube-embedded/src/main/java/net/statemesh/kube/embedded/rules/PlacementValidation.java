// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.kube.embedded.status.Cause;

/** Validates a pod's scheduling constraints. */
final class PlacementValidation {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private final FieldChecks fields;
    private final List<Cause> causes;

    PlacementValidation(FieldChecks fields, List<Cause> causes) {
        this.fields = fields;
        this.causes = causes;
    }

    void check(JsonNode spec, String at) {
        Names.labels(at + ".nodeSelector", spec.path("nodeSelector"), causes);
        fields.each(spec, at, "tolerations", this::toleration);
        nodeAffinity(spec.at("/affinity/nodeAffinity"), at + ".affinity.nodeAffinity");
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            podAffinity(spec.path("affinity").path(kind), at + ".affinity." + kind);
        }
        Set<String> spreads = new HashSet<>();
        fields.each(spec, at, "topologySpreadConstraints", (constraint, here) -> spread(constraint, here, spreads));
        gates(spec, at);
    }

    private void toleration(JsonNode toleration, String at) {
        String key = toleration.path("key").asText("");
        String operator = toleration.path("operator").asText("");
        fields.oneOf(toleration, at, "effect", "", "NoExecute", "NoSchedule", "PreferNoSchedule");
        fields.oneOf(toleration, at, "operator", "", "Equal", "Exists");
        if (!key.isEmpty()) {
            fields.add(Names.qualifiedName(at + ".key", key));
        } else if (!operator.equals("Exists")) {
            fields.add(Cause.invalidText(
                    at + ".operator",
                    operator,
                    "operator must be Exists when `key` is empty, which means \"match all values and all keys\""));
        }
        if (operator.equals("Exists") && !toleration.path("value").asText("").isEmpty()) {
            fields.add(Cause.invalidText(
                    at + ".operator",
                    toleration.path("value").asText(),
                    "value must be empty when `operator` is 'Exists'"));
        }
        if (toleration.has("tolerationSeconds")
                && !toleration.path("effect").asText("").equals("NoExecute")) {
            fields.add(Cause.invalidText(
                    at + ".effect",
                    toleration.path("effect").asText(""),
                    "effect must be 'NoExecute' when `tolerationSeconds` is set"));
        }
    }

    private void nodeAffinity(JsonNode affinity, String at) {
        JsonNode required = affinity.path(REQUIRED);
        if (required.isObject() && required.path("nodeSelectorTerms").isEmpty()) {
            fields.add(Cause.required(
                    at + "." + REQUIRED + ".nodeSelectorTerms", "must have at least one node selector term"));
        }
        fields.each(required, at + "." + REQUIRED, "nodeSelectorTerms", this::term);
        fields.each(affinity, at, PREFERRED, (preferred, here) -> {
            fields.between(preferred, here, "weight", 1, 100);
            term(preferred.path("preference"), here + ".preference");
        });
    }

    private void term(JsonNode term, String at) {
        fields.each(term, at, "matchExpressions", (expression, here) -> {
            fields.add(Names.qualifiedName(here + ".key", expression.path("key").asText("")));
            if (!List.of("Gt", "Lt").contains(expression.path("operator").asText(""))) {
                fields.selectorOperator(expression, here);
            } else if (expression.path("values").size() != 1) {
                fields.add(Cause.required(
                        here + ".values", "must be specified single value when `operator` is 'Lt' or 'Gt'"));
            }
        });
    }

    private void podAffinity(JsonNode affinity, String at) {
        fields.each(affinity, at, REQUIRED, (term, here) -> fields.required(term, here, "topologyKey"));
        fields.each(affinity, at, PREFERRED, (preferred, here) -> {
            fields.between(preferred, here, "weight", 1, 100);
            fields.required(preferred.path("podAffinityTerm"), here + ".podAffinityTerm", "topologyKey");
        });
    }

    private void spread(JsonNode constraint, String at, Set<String> seen) {
        fields.atLeast(constraint, at, "maxSkew", 1);
        fields.required(constraint, at, "topologyKey");
        fields.oneOf(constraint, at, "whenUnsatisfiable", "DoNotSchedule", "ScheduleAnyway");
        String pair = "{" + constraint.path("topologyKey").asText() + ", "
                + constraint.path("whenUnsatisfiable").asText() + "}";
        fields.unique(pair, at + ".{topologyKey, whenUnsatisfiable}", seen);
    }

    private void gates(JsonNode spec, String at) {
        Set<String> seen = new HashSet<>();
        fields.each(spec, at, "schedulingGates", (gate, here) -> {
            String name = gate.path("name").asText("");
            fields.add(Names.qualifiedName(here, name));
            fields.unique(name, here, seen);
        });
        if (!spec.path("schedulingGates").isEmpty()
                && !spec.path("nodeName").asText("").isEmpty()) {
            fields.add(Cause.forbidden(at + ".nodeName", "cannot be set until all schedulingGates have been cleared"));
        }
    }
}
