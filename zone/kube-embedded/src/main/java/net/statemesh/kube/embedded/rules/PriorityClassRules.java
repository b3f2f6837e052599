// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Objects;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.Cause;

/** Validates PriorityClasses. */
final class PriorityClassRules extends SpecRules {
    private static final int HIGHEST_OF_USERS = 1_000_000_000;
    private static final Map<String, Integer> OF_THE_SYSTEM =
            Map.of("system-cluster-critical", 2_000_000_000, "system-node-critical", 2_000_001_000);

    @Override
    void check(ObjectNode priority, FieldChecks fields) {
        String name = Meta.name(priority);
        int value = priority.path("value").asInt();
        if (!name.startsWith("system-")) {
            if (value > HIGHEST_OF_USERS) {
                fields.add(Cause.forbidden(
                        "value", "maximum allowed value of a user defined priority is " + HIGHEST_OF_USERS));
            }
        } else if (!Objects.equals(OF_THE_SYSTEM.get(name), value)) {
            fields.add(Cause.forbidden(
                    "metadata.name", "priority class names with 'system-' prefix are reserved for system use only"));
        }
        fields.oneOf(priority, "", "preemptionPolicy", "Never", "PreemptLowerPriority");
    }

    @Override
    void checkUpdate(ObjectNode next, ObjectNode before, FieldChecks fields) {
        fields.immutable(next, before, "", "value", "preemptionPolicy");
    }
}
