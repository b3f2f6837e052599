// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;

/** Defaults and validates ReplicationControllers, whose selector is an optional, mutable map of labels. */
final class ReplicationControllerRules extends SpecRules {
    @Override
    public void fillIn(ObjectNode controller) {
        ObjectNode spec = Json.child(controller, "spec");
        Templates.fillIn(spec);
        JsonNode labels = Meta.labels(spec.path("template"));
        if (!labels.isEmpty()) {
            spec.putIfAbsent("selector", labels.deepCopy());
            Meta.of(controller).putIfAbsent("labels", labels.deepCopy());
        }
    }

    @Override
    void check(ObjectNode controller, FieldChecks fields) {
        JsonNode spec = controller.path("spec");
        if (fields.required(spec, "spec", "template") && fields.required(spec, "spec", "selector")) {
            Templates.checkLongRunning(spec, Json.object().set("matchLabels", spec.path("selector")), fields);
        }
    }
}
