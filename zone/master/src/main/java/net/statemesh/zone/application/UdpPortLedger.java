// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.zone.plan.application.UdpPortUse;
import org.jspecify.annotations.Nullable;

/**
 * Stores each UDP port's project and quarantine ({@link UdpPortUse}) in a ConfigMap for the next leader. It reads the
 * ConfigMap only once. Not thread-safe.
 */
final class UdpPortLedger {
    private final KubernetesClient client;
    private @Nullable UdpPortUse kept;

    UdpPortLedger(KubernetesClient client) {
        this.client = client;
    }

    /** Writes only if a port's owner has changed or its quarantine has expired. */
    UdpPortUse update(Collection<Application> all, Instant now) {
        UdpPortUse before = kept == null ? read() : kept;
        UdpPortUse next = before.after(all, now);
        if (!next.equals(before)) {
            client.resource(configMap(next.toData())).createOr(NonDeletingOperation::update);
        }
        kept = next;
        return next;
    }

    private UdpPortUse read() {
        ConfigMap found = client.resource(configMap(Map.of())).get();
        return UdpPortUse.from(found == null ? Map.of() : found.getData());
    }

    private static ConfigMap configMap(Map<String, String> data) {
        return new ConfigMapBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, SystemNames.UDP_PORTS_CONFIG_MAP))
                .withData(data)
                .build();
    }
}
