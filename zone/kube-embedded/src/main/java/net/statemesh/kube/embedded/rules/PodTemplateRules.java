// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults and validates PodTemplates. */
final class PodTemplateRules extends SpecRules {
    @Override
    public void fillIn(ObjectNode object) {
        Templates.fillIn(object);
    }

    @Override
    public boolean isNewGeneration(ObjectNode next, ObjectNode before) {
        return !next.path("template").equals(before.path("template"));
    }

    @Override
    void check(ObjectNode object, FieldChecks fields) {
        Templates.check(object.path("template"), "template", fields);
    }
}
