// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import net.statemesh.api.billing.Pause;

/** Watches which projects are suspended. They lose all routes, because redirects and failover work without pods. */
final class SuspensionWatch implements AutoCloseable {
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final Runnable changed;
    private volatile boolean hasFailed;

    SuspensionWatch(KubernetesClient client, Runnable changed) {
        this.changed = changed;
        quotas = client.resourceQuotas()
                .inAnyNamespace()
                .withField("metadata.name", Pause.SUSPENDED.quota())
                .runnableInformer(0);
        quotas.addEventHandler(new Changes<>(_ -> changed.run()));
    }

    void start() {
        quotas.exceptionHandler((_, _) -> {
            if (!hasFailed) {
                hasFailed = true;
                changed.run();
            }
            return true;
        });
        var _ = quotas.start().whenComplete((_, _) -> changed.run());
    }

    /** Whether the watch has synced or failed, as it does with an older installation's RBAC roles. */
    boolean isSettled() {
        return hasFailed || quotas.hasSynced();
    }

    /** Whether the key of some routes belongs to a suspended project. */
    boolean covers(String key) {
        return quotas.getStore().getByKey(key.substring(0, key.indexOf('/') + 1) + Pause.SUSPENDED.quota()) != null;
    }

    @Override
    public void close() {
        quotas.stop();
    }
}
