// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.status.Cause;

/** Validates IngressClasses. */
final class IngressClassRules extends SpecRules {
    @Override
    void check(ObjectNode ingressClass, FieldChecks fields) {
        JsonNode spec = ingressClass.path("spec");
        if (fields.required(spec, "spec", "controller")) {
            String controller = spec.path("controller").asText();
            String[] parts = controller.split("/", 2);
            if (parts.length < 2
                    || parts[1].isEmpty()
                    || Names.subdomain("", parts[0]).isPresent()) {
                fields.add(Cause.invalidText(
                        "spec.controller", controller, "must be a domain-prefixed path (such as \"acme.io/foo\")"));
            }
        }
        JsonNode parameters = spec.path("parameters");
        if (parameters.isObject()) {
            fields.required(parameters, "spec.parameters", "kind");
            fields.required(parameters, "spec.parameters", "name");
            fields.oneOf(parameters, "spec.parameters", "scope", "Cluster", "Namespace");
            if (parameters.path("scope").asText().equals("Namespace")) {
                fields.required(parameters, "spec.parameters", "namespace");
            } else if (parameters.has("namespace")) {
                fields.add(Cause.forbidden("spec.parameters.namespace", "`parameters.scope` is set to 'Cluster'"));
            }
        }
    }

    @Override
    void checkUpdate(ObjectNode next, ObjectNode before, FieldChecks fields) {
        fields.immutable(next.path("spec"), before.path("spec"), "spec", "controller");
    }
}
