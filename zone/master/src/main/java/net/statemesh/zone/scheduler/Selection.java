// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Map;
import net.statemesh.zone.plan.LabelSelectors;

/** The pods of one namespace that match a label selector, as the target of a placement rule. */
record Selection(String namespace, LabelSelector selector) {
    /** Returns a key whose spaces keep it distinct from application names. */
    String name() {
        return namespace + "/pods with " + LabelSelectors.text(selector);
    }

    /** Tests a pod, given as {@code namespace/name}. */
    boolean has(String pod, Map<String, String> labels) {
        return pod.startsWith(namespace + "/") && LabelSelectors.matches(selector, labels);
    }
}
