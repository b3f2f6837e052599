// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.status.Cause;

/** Validates PodDisruptionBudgets. */
final class DisruptionBudgetRules extends SpecRules {
    @Override
    void check(ObjectNode budget, FieldChecks fields) {
        JsonNode spec = budget.path("spec");
        if (spec.has("minAvailable") && spec.has("maxUnavailable")) {
            fields.add(Cause.invalid("spec", spec.toString(), "minAvailable and maxUnavailable cannot be both set"));
        }
        fields.countOrPercent(spec, "spec", "minAvailable", true);
        fields.countOrPercent(spec, "spec", "maxUnavailable", true);
        fields.oneOf(spec, "spec", "unhealthyPodEvictionPolicy", "AlwaysAllow", "IfHealthyBudget");
        Templates.checkSelector(spec.path("selector"), "spec.selector", fields);
    }
}
