// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import net.statemesh.machine.Json;

/**
 * Builds a merge patch (RFC 7396) for a pod's status. Omitted fields keep their values, except those in
 * {@link #CLEARED}. It includes the UID, so it cannot apply to a later pod with the same name.
 */
final class StatusPatch {
    private static final List<String> CLEARED =
            List.of("reason", "message", "podIP", "podIPs", "initContainerStatuses");

    private StatusPatch() {}

    static String of(Pod pod, PodStatus status, KubernetesSerialization serialization) {
        ObjectNode fields = (ObjectNode) Json.treeOrMissing(serialization.asJson(status));
        CLEARED.stream().filter(name -> !fields.has(name)).forEach(fields::putNull);
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", pod.getMetadata().getUid());
        patch.set("status", fields);
        return Json.text(patch);
    }
}
