// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.status.Cause;

/** Validates ControllerRevisions, whose data is immutable. */
final class RevisionRules implements KindRules {
    @Override
    public void fillIn(ObjectNode revision) {
        revision.putIfAbsent("revision", revision.numberNode(0));
    }

    @Override
    public void validate(ObjectNode revision, List<Cause> causes) {
        if (!revision.has("data")) {
            causes.add(Cause.required("data", "data is mandatory"));
        }
        if (revision.path("revision").asLong() < 0) {
            causes.add(Cause.invalid(
                    "revision", revision.path("revision").asText(), "must be greater than or equal to 0"));
        }
    }

    @Override
    public void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {
        new FieldChecks(causes).immutable(next, before, "", "data");
    }
}
