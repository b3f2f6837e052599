// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.machine.Json;

/** The ConfigMap that exists during a rotation. It has an order and a confirmation for each control machine, and no key. */
record RotationStore(KubernetesClient client) {
    static final String NAME = "key-rotation";
    static final String ID = "id";
    static final String PHASE = "phase";
    static final String ORDER = "order.";
    static final String CONFIRMATION = "confirmation.";

    Map<String, String> read() {
        ConfigMap map = resource().get();
        return map == null ? Map.of() : map.getData();
    }

    void create(KeyRotation rotation) {
        client.resource(new ConfigMapBuilder()
                        .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, NAME))
                        .addToData(ID, rotation.id())
                        .addToData(PHASE, rotation.phase().title)
                        .build())
                .create();
    }

    void put(String key, String value) {
        resource()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Json.tree(Map.of("data", Map.of(key, value))).toString());
    }

    void delete() {
        resource().delete();
    }

    static RotationPhase phase(Map<String, String> data) {
        return Stream.of(RotationPhase.values())
                .filter(phase -> phase.title.equals(data.get(PHASE)))
                .findFirst()
                .orElse(RotationPhase.STAGED);
    }

    private Resource<ConfigMap> resource() {
        return client.configMaps().inNamespace(SystemNames.NAMESPACE).withName(NAME);
    }
}
