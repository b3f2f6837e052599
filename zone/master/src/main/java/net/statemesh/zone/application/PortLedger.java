// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.PortPool;
import net.statemesh.zone.plan.application.UdpPortUse;

/**
 * Stores each public port's project and quarantine ({@link UdpPortUse}) in a ConfigMap for the next leader. It reads
 * the ConfigMap of each pool only once. Not thread-safe.
 */
final class PortLedger {
    private final KubernetesClient client;
    private final Map<PortPool, UdpPortUse> kept = new EnumMap<>(PortPool.class);

    PortLedger(KubernetesClient client) {
        this.client = client;
    }

    /** Writes only if a port's owner has changed or its quarantine has expired. */
    UdpPortUse update(PortPool pool, Collection<Application> all, Instant now) {
        UdpPortUse before = kept.computeIfAbsent(pool, this::read);
        UdpPortUse next = before.after(pool, all, now);
        if (!next.equals(before)) {
            client.resource(configMap(pool, next.toData())).createOr(NonDeletingOperation::update);
        }
        kept.put(pool, next);
        return next;
    }

    private UdpPortUse read(PortPool pool) {
        ConfigMap found = client.resource(configMap(pool, Map.of())).get();
        return UdpPortUse.from(found == null ? Map.of() : found.getData());
    }

    private static ConfigMap configMap(PortPool pool, Map<String, String> data) {
        return new ConfigMapBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, pool.configMap()))
                .withData(data)
                .build();
    }
}
