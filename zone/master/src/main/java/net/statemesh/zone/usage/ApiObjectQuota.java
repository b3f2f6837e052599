// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.HashMap;
import java.util.Map;
import net.statemesh.machine.Json;
import net.statemesh.zone.admission.ApiObjectPolicy;
import org.jspecify.annotations.Nullable;

/** Labels the namespaces whose objects exceed their quota. A ResourceQuota can count objects, but not their bytes. */
record ApiObjectQuota(KubernetesClient client) {
    /** Both maps have bytes by project. */
    void enforce(Map<String, Long> limits, Map<String, Long> used) {
        Map<String, String> labelled = new HashMap<>();
        client.namespaces().withLabel(ApiObjectPolicy.LABEL).list().getItems().stream()
                .map(Namespace::getMetadata)
                .forEach(
                        each -> labelled.put(each.getName(), each.getLabels().getOrDefault(ApiObjectPolicy.LABEL, "")));
        used.forEach((project, bytes) -> {
            long limit = limits.getOrDefault(project, Long.MAX_VALUE);
            String level = bytes / 2 > limit ? ApiObjectPolicy.EXCEEDED_TWICE : ApiObjectPolicy.EXCEEDED;
            if (bytes > limit && !level.equals(labelled.remove(project))) {
                label(project, level);
            }
        });
        labelled.keySet().forEach(project -> label(project, null));
    }

    private void label(String project, @Nullable String level) {
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/labels").put(ApiObjectPolicy.LABEL, level);
        // With an object, the client does not read the namespace first, which the master may not do.
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(project)
                        .endMetadata()
                        .build())
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }
}
