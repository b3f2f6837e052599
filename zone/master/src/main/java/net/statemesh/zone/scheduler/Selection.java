// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Map;
import net.statemesh.zone.plan.LabelSelectors;

/** The pods of one namespace that a label selector matches: what rules of pods that are no replicas of an application are about. */
record Selection(String namespace, LabelSelector selector) {
    /** Among the names of applications, none of which has a space. */
    String name() {
        return namespace + "/pods with " + LabelSelectors.text(selector);
    }

    /** @param pod {@code namespace/name} */
    boolean has(String pod, Map<String, String> labels) {
        return pod.startsWith(namespace + "/") && LabelSelectors.matches(selector, labels);
    }
}
