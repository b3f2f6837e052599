// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.plan.node.LeaseWatch;
import net.statemesh.zone.plan.node.LeaseWatch.Verdict;

/**
 * Watches the nodes' Leases, and marks a node as silent or, later, lost when its renewals stop ({@link LeaseMarks}). It
 * skips nodes that the health protocol covers, but revives a dead one that keeps renewing its Lease, and then judges it
 * by that Lease. It marks no node as lost unless another still reports. It leaves pods to the owners' controllers and
 * {@link OrphanedPods}.
 */
public final class NodeController implements AutoCloseable {
    static final Duration TICK = Duration.ofSeconds(5);
    /** A tick this late means that the master itself was paused. */
    static final Duration LATE = TICK.multipliedBy(3);

    /**
     * The number of Lease renewals after which a dead node is used again without heartbeats. The first may have been in
     * flight when it died, and a restarted member sends heartbeats before the last.
     */
    static final int PROOF_OF_LIFE = 4;

    private final ZoneCache cache;
    private final NodeStatusWriter writer;
    private final OrphanedPods orphans;
    private final OtherNodes others;
    private final Consumer<String> lifeChanged;
    private final Predicate<String> heardOtherwise;
    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final LeaseWatch leases = new LeaseWatch();
    /** The nodes that this master has itself seen silent for long enough to be lost. */
    private final Set<String> watchedSilence = ConcurrentHashMap.newKeySet();

    private final Map<String, NodeLife> told = new ConcurrentHashMap<>();
    private final Map<String, Long> renewalsAtDeath = new ConcurrentHashMap<>();
    private final Daemon ticker;
    private long lastTickNanos;

    /**
     * Starts the controller. The cache must be synced.
     *
     * @param lifeChanged receives the name of a node whose state changed
     * @param heardOtherwise whether the health protocol covers a node
     */
    public NodeController(
            ZoneCache cache,
            NodeStatusWriter writer,
            OrphanedPods orphans,
            OtherNodes others,
            Consumer<String> lifeChanged,
            Predicate<String> heardOtherwise,
            LongSupplier nanoTime) {
        this.cache = cache;
        this.heardOtherwise = heardOtherwise;
        this.writer = writer;
        this.orphans = orphans;
        this.others = others;
        this.lifeChanged = lifeChanged;
        this.nanoTime = nanoTime;
        this.lastTickNanos = nanoTime.getAsLong();
        cache.leases().addEventHandler(ChangeHandler.of(this::observe, gone -> {}));
        cache.nodes()
                .addEventHandler(ChangeHandler.of(
                        node -> notifyIfChanged(node.getMetadata().getName()), this::forget));
        this.ticker = Daemon.start("node-leases", Set.of(), () -> {
            tick();
            return TICK;
        });
    }

    /**
     * Returns the node's state. A node outside the zone counts as ready. One that an earlier master marked lost counts
     * as silent until this master confirms it, because it may have returned and a lost node's replicas are deleted.
     */
    public NodeLife life(String name) {
        Node node = cache.nodes().getIndexer().getByKey(name);
        NodeLife life = node == null && others.has(name) ? NodeLife.READY : NodeLife.of(node);
        return life == NodeLife.LOST && !watchedSilence.contains(name) ? NodeLife.SILENT : life;
    }

    @Override
    public void close() {
        ticker.close();
    }

    void tick() {
        long now = nanoTime.getAsLong();
        List<Node> nodes = cache.nodes().getIndexer().list();
        renewalsAtDeath.keySet().removeIf(name -> life(name) != NodeLife.DEAD);
        Map<String, Verdict> verdicts = judge(nodes, now);
        boolean anyoneReports = verdicts.containsValue(Verdict.REPORTS);
        for (Node node : nodes) {
            String name = node.getMetadata().getName();
            Verdict byLease = verdicts.getOrDefault(name, Verdict.UNDECIDED);
            if (NodeLife.of(node) == NodeLife.DEAD) {
                returnedSilently(node);
            }
            switch (heardOtherwise.test(name) && !isKnownByLeaseAlone(node) ? Verdict.REPORTS : byLease) {
                case UNDECIDED -> {}
                case REPORTS -> found(node);
                case SILENT -> silent(node, false);
                // If no node reports, the fault may be the master's.
                case LOST -> silent(node, anyoneReports);
            }
        }
        orphans.collect(now);
    }

    /** Revives a dead node that keeps renewing its Lease, since its health member may not have restarted. */
    private void returnedSilently(Node node) {
        String name = node.getMetadata().getName();
        long renewals = renewals(name);
        Long before = renewalsAtDeath.putIfAbsent(name, renewals);
        if (before != null && renewals - before >= PROOF_OF_LIFE) {
            writer.markAnswering(node);
        }
    }

    private static boolean isKnownByLeaseAlone(Node node) {
        return StatusConditions.of(node, ConditionTypes.ALIVE)
                .filter(condition -> Reason.NODE_REPORTS.equals(condition.getReason()))
                .isPresent();
    }

    private Map<String, Verdict> judge(List<Node> nodes, long now) {
        lock.lock();
        try {
            if (now - lastTickNanos > LATE.toNanos()) {
                leases.startAnew(now);
            }
            lastTickNanos = now;
            Map<String, Verdict> verdicts = new HashMap<>();
            nodes.forEach(node -> verdicts.put(
                    node.getMetadata().getName(),
                    leases.judge(node.getMetadata().getName(), now)));
            return verdicts;
        } finally {
            lock.unlock();
        }
    }

    private void silent(Node node, boolean lost) {
        String name = node.getMetadata().getName();
        List<NodeMark> marks = lost ? LeaseMarks.lost(node) : LeaseMarks.silent(node);
        boolean news = lost && !watchedSilence.contains(name);
        if ((news || !marks.isEmpty()) && isSilentForTheApi(node)) {
            if (news) {
                watchedSilence.add(name);
                notifyIfChanged(name);
            }
            if (!marks.isEmpty()) {
                writer.tryToMark(node, EventRecorder.WARNING, marks);
            }
        }
    }

    /** Reads the Lease from the API server, because the watch may be lagging. */
    private boolean isSilentForTheApi(Node node) {
        return switch (writer.readLease(node.getMetadata().getName())) {
            case NodeStatusWriter.Read.Unreachable() -> {
                startAnew();
                yield false;
            }
            case NodeStatusWriter.Read.Renewal(String time) ->
                !renewed(node.getMetadata().getName(), time);
        };
    }

    private void found(Node node) {
        watchedSilence.remove(node.getMetadata().getName());
        List<NodeMark> marks = LeaseMarks.reporting(node);
        if (!marks.isEmpty()) {
            writer.tryToMark(node, EventRecorder.NORMAL, marks);
        }
    }

    /** Ignores node updates that leave the state unchanged. */
    private void notifyIfChanged(String name) {
        NodeLife now = life(name);
        NodeLife before = now == NodeLife.GONE ? told.remove(name) : told.put(name, now);
        if (before != now) {
            lifeChanged.accept(name);
        }
    }

    private void startAnew() {
        locked(() -> leases.startAnew(nanoTime.getAsLong()));
    }

    private long renewals(String node) {
        lock.lock();
        try {
            return leases.renewals(node);
        } finally {
            lock.unlock();
        }
    }

    private boolean renewed(String node, String time) {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            leases.observe(node, time, now);
            Verdict verdict = leases.judge(node, now);
            return verdict == Verdict.REPORTS || verdict == Verdict.UNDECIDED;
        } finally {
            lock.unlock();
        }
    }

    void observe(Lease lease) {
        locked(() ->
                leases.observe(lease.getMetadata().getName(), NodeStatusWriter.renewal(lease), nanoTime.getAsLong()));
    }

    private void forget(Node node) {
        String name = node.getMetadata().getName();
        locked(() -> leases.forget(name));
        watchedSilence.remove(name);
        told.remove(name);
        notifyIfChanged(name);
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
