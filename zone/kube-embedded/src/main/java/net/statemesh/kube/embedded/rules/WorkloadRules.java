// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.object.Json;

/** The rules of ReplicaSets, which Deployments, StatefulSets and DaemonSets extend. */
class WorkloadRules extends SpecRules {
    static final String ROLLING = "RollingUpdate";

    @Override
    public void fillIn(ObjectNode object) {
        Templates.fillIn(Json.child(object, "spec"));
    }

    @Override
    void check(ObjectNode object, FieldChecks fields) {
        Templates.checkLongRunning(object.path("spec"), object.at("/spec/selector"), fields);
    }

    @Override
    void checkUpdate(ObjectNode next, ObjectNode before, FieldChecks fields) {
        fields.immutable(next.path("spec"), before.path("spec"), "spec", "selector");
    }

    static void fillInRolling(ObjectNode strategy, JsonNode maxSurge, JsonNode maxUnavailable) {
        if (strategy.path("type").asText().equals(ROLLING)) {
            ObjectNode rolling = Json.child(strategy, "rollingUpdate");
            rolling.putIfAbsent("maxSurge", maxSurge);
            rolling.putIfAbsent("maxUnavailable", maxUnavailable);
        }
    }
}
