// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.PortPool;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.plan.application.PortAllocation;
import net.statemesh.zone.plan.application.UdpPortUse;
import net.statemesh.zone.queue.WorkQueue;

/** Serializes applications with a custom host or a public port, so that two of them cannot both find one free. */
final class AddressGrants {
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final WrittenApplications written;
    private final Supplier<ZoneSettings> zone;
    private final WorkQueue<ObjectKey> queue;
    private final Clock clock;
    private final PortLedger ledger;

    AddressGrants(
            KubernetesClient client,
            ZoneCache cache,
            WrittenApplications written,
            Supplier<ZoneSettings> zone,
            WorkQueue<ObjectKey> queue,
            Clock clock) {
        this.client = client;
        this.cache = cache;
        this.written = written;
        this.zone = zone;
        this.queue = queue;
        this.clock = clock;
        this.ledger = new PortLedger(client);
    }

    /** Runs the reconciliation if the status has the right ports. Otherwise it writes them, which requeues the application. */
    void grant(ObjectKey key, Application application, ApplicationStatus status, Runnable reconciliation) {
        List<PortPool> pools = Stream.of(PortPool.values())
                .filter(pool -> !pool.held(status).isEmpty()
                        || !pool.wanted(application.getSpec()).isEmpty())
                .toList();
        if (pools.isEmpty() && application.getSpec().entrypoints().stream().allMatch(each -> each.host() == null)) {
            reconciliation.run();
            return;
        }
        synchronized (ledger) {
            if (pools.stream().allMatch(pool -> ensurePorts(pool, key, application, status))) {
                reconciliation.run();
            }
        }
    }

    void recordReleasedPorts() {
        Stream.of(PortPool.values())
                .filter(pool -> !pool.range(zone.get().edge()).isEmpty())
                .forEach(this::recordPorts);
    }

    private boolean ensurePorts(PortPool pool, ObjectKey key, Application application, ApplicationStatus status) {
        ZoneSettings settings = zone.get();
        List<Application> all = written.holdingPorts(cache);
        PortAllocation allocation = new PortAllocation(pool);
        UdpPortUse use = ledger.update(pool, all, clock.instant());
        Map<Integer, Instant> closed = use.closedTo(key.namespace());
        Map<String, Integer> ports =
                allocation.allot(application, all, settings, allocation.withheldFrom(key.namespace(), use, settings));
        if (!ports.equals(pool.held(status))) {
            written.wrote(ExactStatus.write(client, Application::new, application, pool.grant(status, ports)));
            recordPorts(pool);
            return false;
        }
        if (!closed.isEmpty()
                && allocation.missing(application, settings).findAny().isPresent()) {
            queue.addAfter(key, Duration.between(clock.instant(), Collections.min(closed.values())));
        }
        return true;
    }

    private void recordPorts(PortPool pool) {
        synchronized (ledger) {
            ledger.update(pool, written.holdingPorts(cache), clock.instant());
        }
    }
}
