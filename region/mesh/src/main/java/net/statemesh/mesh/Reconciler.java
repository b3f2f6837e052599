// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import net.statemesh.mesh.distribution.MembershipStore;
import net.statemesh.mesh.linux.Interfaces;
import net.statemesh.mesh.linux.PacketFilter;
import net.statemesh.mesh.linux.Routes;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.PathTable;
import net.statemesh.mesh.path.Topology;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the machine's network match the membership and the selected paths. One thread calls {@link #reconcile}. */
final class Reconciler {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /**
     * Other software removes what it does not know: systemd-networkd does so with rules, and a firewall reload with
     * tables.
     */
    private static final int AUDIT_EVERY_POLLS = 10;

    private final MembershipStore store;
    private final MemberKeys keys;
    private final PathTable paths;
    private final Candidates candidates;
    private final Tunnels tunnels;
    private final Routes routes = new Routes();
    private final ActiveGateway gateway = new ActiveGateway();
    private final Semaphore wakeups = new Semaphore(0);
    private volatile Applied applied;
    private volatile String problem = "";
    private long nextPollNanos = System.nanoTime();
    private long polls;
    private Map<String, String> loggedPaths = Map.of();

    Reconciler(Topology initial, MembershipStore store, MemberKeys keys, PathTable paths, Candidates candidates) {
        this.store = store;
        this.keys = keys;
        this.paths = paths;
        this.candidates = candidates;
        tunnels = new Tunnels(paths, candidates);
        gateway.update(initial);
        applied = new Applied(initial, Map.of(), "");
    }

    ActiveGateway gateway() {
        return gateway;
    }

    Applied applied() {
        return applied;
    }

    Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    void wake() {
        wakeups.release();
    }

    /**
     * Waits for a change or the next poll, and reconciles. It does not back off after a failure, because revocations
     * must not wait.
     */
    void awaitAndReconcile() throws InterruptedException {
        if (wakeups.tryAcquire(nextPollNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            wakeups.drainPermits();
        }
        try {
            reconcile();
            problem = "";
        } catch (IOException e) {
            String sentence = "The network cannot be configured: " + e.getMessage();
            if (!sentence.equals(problem) && !Thread.currentThread().isInterrupted()) {
                LOG.warn("{}", sentence);
            }
            problem = sentence;
        }
    }

    void reconcile() throws IOException {
        boolean poll = System.nanoTime() - nextPollNanos >= 0;
        if (poll) {
            nextPollNanos = System.nanoTime() + POLL_INTERVAL.toNanos();
        }
        Topology topology = applied.topology();
        Membership membership = store.current();
        boolean changed = membership.version() != topology.version();
        if (changed) {
            topology = Topology.of(topology.config(), membership, keys.keyring());
            paths.update(topology);
            gateway.update(topology);
        }
        if (polls == 0 && topology.gateway().isPresent()) {
            Optional.ofNullable(WireGuard.read().get(Link.DIRECT.device())).ifPresent(gateway::resume);
        }
        topology = topology.withGateway(gateway.current());
        if (changed || poll || !topology.gateway().equals(applied.topology().gateway())) {
            applied = configure(topology, poll);
        }
        routes.apply(topology, paths);
        if (poll) {
            logPathChanges(topology);
        }
    }

    private void logPathChanges(Topology topology) {
        Map<String, String> current = new HashMap<>();
        for (Grant peer : topology.peers().values()) {
            paths.selected(peer).ifPresent(path -> {
                Grant relay = path.link().relay();
                String state = !path.up() ? "unreachable" : relay == null ? "direct" : "relayed by " + relay.name();
                if (!state.equals(loggedPaths.get(peer.name()))) {
                    LOG.info("peer={} is {}", peer.name(), state);
                }
                current.put(peer.name(), state);
            });
        }
        loggedPaths = current;
    }

    private Applied configure(Topology topology, boolean poll) throws IOException {
        Map<String, WireGuard.Device> devices = WireGuard.read();
        Tunnels.removeUngranted(topology, devices);
        String implementation = applied.implementation();
        boolean complete = devices.keySet()
                .equals(topology.links().stream().map(link -> link.device()).collect(Collectors.toSet()));
        boolean auditDue = poll && polls++ % AUDIT_EVERY_POLLS == 0;
        if (auditDue
                || !complete
                || !problem.isEmpty()
                || !PacketFilter.ruleset(topology).equals(PacketFilter.ruleset(applied.topology()))) {
            PacketFilter.install(topology);
            Interfaces interfaces = Interfaces.ensure(topology);
            implementation = interfaces.implementation();
            paths.limitMtu(interfaces.mtuCeiling());
            routes.audit();
            devices = complete ? devices : WireGuard.read();
        }
        if (poll && topology.probesOnDemand()) {
            demandRecentPeers(topology);
        }
        candidates.refresh(topology);
        tunnels.apply(topology, keys.active(topology), devices, poll);
        return new Applied(topology, devices, implementation);
    }

    private void demandRecentPeers(Topology topology) throws IOException {
        NavigableSet<Integer> destinations = PacketFilter.recentDestinations();
        topology.peers().forEach((address, peer) -> {
            if (peer.ranges().stream()
                    .anyMatch(range -> !destinations
                            .subSet(range.first(), true, range.first() | ~range.mask(), true)
                            .isEmpty())) {
                paths.demand(address, ProbeLoop.nowMicros());
            }
        });
    }
}
