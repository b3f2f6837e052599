// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates DaemonSets. */
final class DaemonSetRules extends WorkloadRules {
    @Override
    public void fillIn(ObjectNode set) {
        super.fillIn(set);
        fillInRolling(set.withObject("/spec/updateStrategy"), set.numberNode(0), set.numberNode(1));
    }

    @Override
    void check(ObjectNode set, FieldChecks fields) {
        super.check(set, fields);
        JsonNode strategy = set.at("/spec/updateStrategy");
        fields.oneOf(strategy, "spec.updateStrategy", "type", "OnDelete", ROLLING);
        if (strategy.path("type").asText().equals(ROLLING)) {
            String at = "spec.updateStrategy.rollingUpdate";
            long surge = fields.countOrPercent(strategy.path("rollingUpdate"), at, "maxSurge", true);
            long unavailable = fields.countOrPercent(strategy.path("rollingUpdate"), at, "maxUnavailable", true);
            if (surge == 0 && unavailable == 0) {
                fields.add(Cause.required(at + ".maxUnavailable", "cannot be 0 when maxSurge is 0"));
            } else if (surge > 0 && unavailable > 0) {
                fields.add(Cause.invalid(
                        at + ".maxSurge",
                        strategy.at("/rollingUpdate/maxSurge").toString(),
                        "may not be set when maxUnavailable is non-zero"));
            }
        }
    }
}
