// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import net.statemesh.zone.application.ApplicationTriggers;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.PodView;
import net.statemesh.zone.cache.SettingsView;
import net.statemesh.zone.cache.WorkloadCache;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.queue.WorkQueue;

/**
 * The caches and the application queue, which a master keeps whether or not it leads.
 *
 * @param workloads started only if the master runs Kubernetes workloads
 * @param applications the applications to reconcile, filled once {@code triggers} are registered
 */
record MasterView(
        ZoneCache cache,
        WorkloadCache workloads,
        PodView pods,
        SettingsView settings,
        ApplicationTriggers triggers,
        WorkQueue<ObjectKey> applications)
        implements AutoCloseable {
    /**
     * Creates a view, which is empty until its cache is started.
     *
     * @param nodes the label selector of the zone's nodes
     * @param otherNodes called when the settings change that selector, which requires a new view
     */
    static MasterView over(KubernetesClient client, Clock clock, String nodes, Runnable otherNodes) {
        WorkQueue<ObjectKey> applications = new WorkQueue<>();
        ZoneCache cache = new ZoneCache(client, nodes);
        PodView pods = new PodView(cache, clock);
        ApplicationTriggers triggers = new ApplicationTriggers(cache, applications);
        SettingsView settings = new SettingsView(cache, changed -> {
            triggers.settingsChanged();
            if (!changed.nodes().equals(nodes)) {
                otherNodes.run();
            }
        });
        return new MasterView(cache, new WorkloadCache(client, cache), pods, settings, triggers, applications);
    }

    @Override
    public void close() {
        workloads.close();
        cache.close();
    }
}
