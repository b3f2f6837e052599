// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.quota;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.rules.Qos;
import net.statemesh.kube.embedded.status.Cause;

/**
 * Evaluates a ResourceQuota's {@code spec.scopes} and {@code spec.scopeSelector}. A pod counts only if it matches all
 * of them.
 */
final class Scopes {
    private static final List<String> KNOWN = List.of(
            "BestEffort",
            "CrossNamespacePodAffinity",
            "NotBestEffort",
            "NotTerminating",
            "PriorityClass",
            "Terminating");
    private static final List<String> OPERATORS = List.of("DoesNotExist", "Exists", "In", "NotIn");
    /** The only limits that apply to BestEffort pods. */
    private static final Set<String> OF_BEST_EFFORT = Set.of("pods", "count/pods");

    private Scopes() {}

    static boolean include(JsonNode quota, JsonNode pod) {
        JsonNode spec = quota.path("spec");
        return spec.path("scopes").valueStream().allMatch(scope -> holds(scope.asText(), pod))
                && spec.at("/scopeSelector/matchExpressions").valueStream().allMatch(each -> matches(each, pod));
    }

    private static boolean matches(JsonNode expression, JsonNode pod) {
        String scope = expression.path("scopeName").asText();
        if (!scope.equals("PriorityClass")) {
            return holds(scope, pod);
        }
        String priorityClass = Json.text(pod, "spec", "priorityClassName");
        boolean listed = expression
                .path("values")
                .valueStream()
                .anyMatch(value -> value.asText().equals(priorityClass));
        return switch (expression.path("operator").asText()) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "DoesNotExist" -> priorityClass.isEmpty();
            default -> !priorityClass.isEmpty();
        };
    }

    private static boolean holds(String scope, JsonNode pod) {
        JsonNode spec = pod.path("spec");
        return switch (scope) {
            case "BestEffort" -> Qos.of(spec).equals("BestEffort");
            case "NotBestEffort" -> !Qos.of(spec).equals("BestEffort");
            case "Terminating" -> spec.hasNonNull("activeDeadlineSeconds");
            case "NotTerminating" -> !spec.hasNonNull("activeDeadlineSeconds");
            case "PriorityClass" -> !spec.path("priorityClassName").asText("").isEmpty();
            case "CrossNamespacePodAffinity" -> reachesOtherNamespaces(spec.path("affinity"));
            default -> true;
        };
    }

    private static boolean reachesOtherNamespaces(JsonNode affinity) {
        return affinity.findValues("namespaces").stream().anyMatch(names -> !names.isEmpty())
                || !affinity.findValues("namespaceSelector").isEmpty();
    }

    static void validate(JsonNode spec, List<Cause> causes) {
        List<String> scopes = new ArrayList<>();
        for (JsonNode scope : spec.path("scopes")) {
            known(scope.asText(), "spec.scopes", causes);
            scopes.add(scope.asText());
        }
        together(scopes, spec.path("hard"), "spec.scopes", causes);
        List<String> selected = new ArrayList<>();
        JsonNode expressions = spec.at("/scopeSelector/matchExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            expression(expressions.get(i), "spec.scopeSelector.matchExpressions[" + i + "]", causes);
            selected.add(expressions.get(i).path("scopeName").asText());
        }
        together(selected, spec.path("hard"), "spec.scopeSelector", causes);
    }

    private static void expression(JsonNode expression, String at, List<Cause> causes) {
        String scope = expression.path("scopeName").asText();
        String operator = expression.path("operator").asText();
        known(scope, at + ".scopeName", causes);
        if (!OPERATORS.contains(operator)) {
            causes.add(Cause.notSupported(at + ".operator", operator, OPERATORS));
            return;
        }
        if (!scope.equals("PriorityClass") && !operator.equals("Exists")) {
            causes.add(Cause.invalidText(
                    at + ".operator", operator, "must be 'Exist' when scope is any of " + String.join(", ", KNOWN)));
        }
        boolean takesValues = operator.equals("In") || operator.equals("NotIn");
        if (takesValues && expression.path("values").isEmpty()) {
            causes.add(Cause.required(
                    at + ".values",
                    "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"));
        } else if (!takesValues && !expression.path("values").isEmpty()) {
            causes.add(Cause.invalid(
                    at + ".values",
                    expression.path("values").toString(),
                    "must be no value when `operator` is 'Exists' or 'DoesNotExist' for scope selector"));
        }
    }

    private static void known(String scope, String at, List<Cause> causes) {
        if (!KNOWN.contains(scope)) {
            causes.add(Cause.notSupported(at, scope, KNOWN));
        }
    }

    /** Rejects conflicting scopes, and limits that do not apply to a scope. */
    private static void together(List<String> scopes, JsonNode hard, String at, List<Cause> causes) {
        for (String scope : List.of("BestEffort", "Terminating")) {
            if (scopes.contains(scope) && scopes.contains("Not" + scope)) {
                causes.add(Cause.invalidText(at, String.join(", ", scopes), "conflicting scopes"));
            }
        }
        hard.fieldNames().forEachRemaining(name -> {
            if ((scopes.contains("BestEffort") && !OF_BEST_EFFORT.contains(name))
                    || (!scopes.isEmpty() && !QuotaNames.resource(name).equals(QuotaNames.PODS))) {
                causes.add(Cause.invalidText(
                        at, String.join(", ", scopes), "unsupported scope applied to resource " + name));
            }
        });
    }
}
