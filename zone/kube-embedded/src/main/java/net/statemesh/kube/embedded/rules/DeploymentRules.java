// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates Deployments. */
final class DeploymentRules extends WorkloadRules {
    private static final JsonNode QUARTER = TextNode.valueOf("25%");

    @Override
    public void fillIn(ObjectNode deployment) {
        super.fillIn(deployment);
        fillInRolling(deployment.withObject("/spec/strategy"), QUARTER, QUARTER);
    }

    /** Annotations count, because they are copied to the ReplicaSets. */
    @Override
    public boolean isNewGeneration(ObjectNode next, ObjectNode before) {
        return super.isNewGeneration(next, before)
                || !next.at("/metadata/annotations").equals(before.at("/metadata/annotations"));
    }

    /** Kubernetes makes this exception only for Deployments. */
    @Override
    public boolean statusChangesLabels() {
        return false;
    }

    @Override
    void check(ObjectNode deployment, FieldChecks fields) {
        super.check(deployment, fields);
        JsonNode spec = deployment.path("spec");
        JsonNode deadline = spec.path("progressDeadlineSeconds");
        if (deadline.asLong() <= spec.path("minReadySeconds").asLong(0)) {
            fields.add(Cause.invalid(
                    "spec.progressDeadlineSeconds", deadline.asText(), "must be greater than minReadySeconds"));
        }
        JsonNode strategy = spec.path("strategy");
        String at = "spec.strategy.rollingUpdate";
        fields.oneOf(strategy, "spec.strategy", "type", "Recreate", ROLLING);
        if (strategy.path("type").asText().equals("Recreate") && strategy.has("rollingUpdate")) {
            fields.add(Cause.forbidden(at, "may not be specified when strategy `type` is 'Recreate'"));
        }
        long surge = fields.countOrPercent(strategy.path("rollingUpdate"), at, "maxSurge", false);
        if (fields.countOrPercent(strategy.path("rollingUpdate"), at, "maxUnavailable", true) == 0 && surge == 0) {
            fields.add(Cause.invalid(at + ".maxUnavailable", "0", "may not be 0 when `maxSurge` is 0"));
        }
    }
}
