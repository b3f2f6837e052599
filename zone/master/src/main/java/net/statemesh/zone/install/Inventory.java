// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;

/**
 * The installed objects in creation order, stored in the ConfigMap {@code statemesh-system/installed}. It is written
 * before all of them but its namespace, so that a partial installation can be removed.
 */
final class Inventory {
    static final String NAME = "installed";
    private static final String KEY = "objects";

    private final KubernetesClient administrator;

    Inventory(KubernetesClient administrator) {
        this.administrator = administrator;
    }

    SequencedSet<ObjectName> read() {
        ConfigMap found = administrator
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(NAME)
                .get();
        SequencedSet<ObjectName> names = new LinkedHashSet<>();
        if (found != null && found.getData() != null) {
            found.getData().getOrDefault(KEY, "").lines().map(ObjectName::parse).forEach(names::add);
        }
        return names;
    }

    /** Writes the list if it has changed. */
    void write(SequencedSet<ObjectName> names, PatchContext context) {
        if (!new ArrayList<>(read()).equals(List.copyOf(names))) {
            administrator.resource(configMap(names)).patch(context, configMap(names));
        }
    }

    private static ConfigMap configMap(SequencedSet<ObjectName> names) {
        String lines =
                String.join("\n", names.stream().map(ObjectName::toString).toList());
        return new ConfigMapBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, NAME))
                .withData(Map.of(KEY, lines))
                .build();
    }
}
