// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.api.Labels;
import net.statemesh.launcher.invitation.Invitation;
import org.jspecify.annotations.Nullable;

/**
 * A machine as it presents itself to the zone's Kubernetes.
 *
 * @param nodeKey address of the key that its tower is bound to
 * @param address at which others reach it; null: that of its default route
 */
record Applicant(
        Invitation invitation,
        String name,
        String nodeKey,
        @Nullable String address) {
    Map<String, String> labels() {
        Map<String, String> labels = new TreeMap<>(invitation.labels());
        labels.put(Labels.NODE_KEY, nodeKey);
        return labels;
    }

    /** Each as {@code key=value}. */
    List<String> labelTerms() {
        return labels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .toList();
    }
}
