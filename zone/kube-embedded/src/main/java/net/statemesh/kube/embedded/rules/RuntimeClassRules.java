// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.status.Cause;

/** Validates RuntimeClasses. */
final class RuntimeClassRules implements KindRules {
    @Override
    public void validate(ObjectNode runtime, List<Cause> causes) {
        Names.label("handler", runtime.path("handler").asText("")).ifPresent(causes::add);
        new PlacementValidation(new FieldChecks(causes), causes).check(runtime.path("scheduling"), "scheduling");
    }

    @Override
    public void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {
        new FieldChecks(causes).immutable(next, before, "", "handler");
    }
}
