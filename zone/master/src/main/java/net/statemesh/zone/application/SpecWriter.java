// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.machine.Json;
import net.statemesh.zone.exact.ServerSideApply;

/** Restores an earlier spec of an application, unless the application has changed since it was read. */
final class SpecWriter {
    private static final String APPLY = "Apply";

    private final KubernetesClient client;

    SpecWriter(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Restores the template but keeps operational fields such as the replica count. It uses the field manager that
     * applied the spec, whose next apply could otherwise not remove the restored fields.
     */
    void putBack(Application application, ApplicationSpec template) {
        ApplicationSpec spec = template.operatedAs(application.getSpec());
        Application latest = application;
        Optional<ManagedFieldsEntry> applier = applier(application);
        if (applier.isPresent()) {
            Application applied = new Application();
            applied.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(application.getMetadata().getNamespace())
                    .withName(application.getMetadata().getName())
                    .withUid(application.getMetadata().getUid())
                    .withResourceVersion(application.getMetadata().getResourceVersion())
                    .withLabels(owned(
                            applier.get(), "labels", application.getMetadata().getLabels()))
                    .withAnnotations(owned(
                            applier.get(),
                            "annotations",
                            application.getMetadata().getAnnotations()))
                    .build());
            applied.setSpec(spec);
            latest = client.resource(applied)
                    .patch(ServerSideApply.as(applier.get().getManager()), applied);
        }
        if (!latest.getSpec().equals(spec)) {
            Application changed = new Application();
            changed.setMetadata(latest.getMetadata());
            changed.setSpec(spec);
            client.resource(changed).update();
        }
    }

    /** An apply removes the labels and annotations that its manager stops sending, such as the deployed commits. */
    private static Map<String, String> owned(ManagedFieldsEntry applier, String field, Map<String, String> values) {
        JsonNode fields = Json.tree(applier.getFieldsV1()).at("/f:metadata/f:" + field);
        Map<String, String> owned = new TreeMap<>(Objects.requireNonNullElse(values, Map.of()));
        owned.keySet().removeIf(key -> !fields.has("f:" + key));
        return owned;
    }

    private static Optional<ManagedFieldsEntry> applier(Application application) {
        List<ManagedFieldsEntry> entries =
                Objects.requireNonNullElse(application.getMetadata().getManagedFields(), List.of());
        return entries.stream()
                .filter(entry -> APPLY.equals(entry.getOperation()))
                .filter(entry -> entry.getFieldsV1() != null
                        && entry.getFieldsV1().getAdditionalProperties().containsKey("f:spec"))
                .findFirst();
    }
}
