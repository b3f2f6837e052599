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
 * What a master sees of its zone, whether it leads or not.
 *
 * @param workloads started on the own engine alone
 * @param applications those that are worth a look, once {@code triggers} are registered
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
     * Sees nothing before its cache is started.
     *
     * @param nodes label selector of the nodes that it sees
     * @param otherNodes called when the zone's settings choose others from now on: then another view is needed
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
