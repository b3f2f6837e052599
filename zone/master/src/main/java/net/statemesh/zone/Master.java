// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.SettingsView;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.history.HistoryController;
import net.statemesh.zone.leader.LeaderElection;
import net.statemesh.zone.leader.Leadership;
import net.statemesh.zone.plan.leader.LeaseTimes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The master of a zone, which runs the controllers and the scheduler. Only the elected leader acts: a {@code guarded}
 * client rejects writes at any other time. Followers keep their caches synced so that they can take over immediately.
 */
public final class Master implements AutoCloseable {
    /** A new leader delays the history controller by this long, so that pending work goes first. */
    private static final Duration HISTORY_DELAY = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Master.class);

    private final KubernetesClient client;
    private final MasterConfig config;
    private final Clock clock = Clock.systemUTC();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> standing = new CompletableFuture<>();
    private final Parts parts = new Parts();
    private final Thread mainThread;
    /** The label selector of the zone's nodes, from the latest settings. */
    private String nodes = "";

    private volatile @Nullable MasterView view;
    private volatile @Nullable LeaderElection election;
    private volatile boolean closed;

    private Master(KubernetesClient client, MasterConfig config) {
        this.client = client;
        this.config = config;
        this.mainThread = Thread.ofVirtual().name("master").unstarted(this::run);
    }

    /**
     * Starts a master in the background. Controllers start once the cache is synced and this master leads, however long
     * the API server is unavailable. The caller closes the client.
     */
    public static Master start(KubernetesClient client, MasterConfig config) {
        Master master = new Master(client, config);
        master.mainThread.start();
        return master;
    }

    /** Completes when this master first leads and all controllers run. */
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /** Completes when the cache is synced and this master stands for election. */
    public CompletableFuture<Void> standing() {
        return standing.copy();
    }

    /**
     * Returns false if the main thread has exited or the election loop hangs. An unavailable API server or a hung
     * controller does not affect it.
     */
    public boolean isAlive() {
        LeaderElection running = election;
        return mainThread.isAlive() && (running == null || running.isAlive());
    }

    public MeterBinder figures() {
        return new MasterMetrics(this::leads, () -> view);
    }

    /** All pods of the zone from the master's cache, or empty until it is filled. The caller must not change them. */
    public Optional<List<Pod>> cachedPods() {
        return Optional.ofNullable(view)
                .map(seen -> seen.cache().pods().getStore().list());
    }

    /** Returns the synced cache, or empty unless this master leads. The caller must not change or close it. */
    public Optional<ZoneCache> cacheWhileLeading() {
        return Optional.ofNullable(view).filter(_ -> leads()).map(MasterView::cache);
    }

    public boolean leads() {
        LeaderElection running = election;
        return running != null && running.leadership().mayAct();
    }

    /** Runs one term after another. A failed start is cleaned up and retried, because there may be no other master. */
    private void run() {
        int failuresInARow = 0;
        while (!closed) {
            try {
                failuresInARow = term() ? 0 : failuresInARow + 1;
                if (failuresInARow > 0) {
                    Duration pause = Daemon.BACKOFF.after(failuresInARow);
                    LOG.warn("master={} starts again in {} ms", config.candidate(), pause.toMillis());
                    Thread.sleep(pause);
                }
            } catch (InterruptedException e) {
                LOG.info(
                        "master={} was interrupted: it is closing, or the zone's node selector changed",
                        config.candidate());
            }
        }
        ready.completeExceptionally(new CancellationException("closed"));
    }

    /** Syncs the cache, waits for leadership, and runs the controllers until it ends. Returns false on failure. */
    private boolean term() throws InterruptedException {
        try {
            MasterView view = parts.keep(MasterView.over(client, clock, nodes, mainThread::interrupt));
            view.cache().start().get();
            this.view = view;
            ZoneSettings zone = awaitSettings(view.settings());
            if (!zone.nodes().equals(nodes)) {
                nodes = zone.nodes();
                return true;
            }
            Leadership leadership = stand();
            KubernetesClient guarded = warm(parts.keep(leadership.guarded(client.getConfiguration())));
            if (!leadership.mayAct()) {
                rehearse(guarded, zone);
                if (view.cache().runsWorkloads()) {
                    var _ = view.workloads().start();
                }
            }
            standing.complete(null);
            long term = leadership.awaitTerm();
            act(guarded, view);
            LOG.info("master={} works for zone={} term={}", config.candidate(), zone.name(), term);
            ready.complete(null);
            if (!leadership.awaitEnd(term, HISTORY_DELAY)) {
                keepHistory(guarded, view);
                leadership.awaitEnd(term);
            }
            return true;
        } catch (ExecutionException | RuntimeException e) {
            LOG.error("master={} cannot start", config.candidate(), e);
            return false;
        } finally {
            view = null;
            parts.close();
        }
    }

    /** Joins the election. The cache must be synced first, or this master could hold the Lease without acting. */
    private synchronized Leadership stand() {
        LeaderElection running = election;
        if (running == null) {
            running = LeaderElection.start(client.getConfiguration(), config.candidate(), LeaseTimes.DEFAULT);
            election = running;
        }
        return running.leadership();
    }

    /** Opens the client's connection in advance, so that a new leader does not wait for it. */
    private static KubernetesClient warm(KubernetesClient guarded) {
        try {
            guarded.configMaps()
                    .inNamespace(SystemNames.NAMESPACE)
                    .withName(SystemNames.ZONE_CONFIG_MAP)
                    .get();
        } catch (KubernetesClientException e) {
            LOG.debug("the connection for writes is made when it is needed: {}", e.getMessage());
        }
        return guarded;
    }

    private void rehearse(KubernetesClient guarded, ZoneSettings zone) {
        try {
            Rehearsal.run(guarded, zone, clock);
        } catch (RuntimeException e) {
            LOG.warn("master={} could not warm up: its first decisions will be slow", config.candidate(), e);
        }
    }

    private static ZoneSettings awaitSettings(SettingsView settings) throws ExecutionException, InterruptedException {
        CompletableFuture<ZoneSettings> first = settings.first();
        if (!first.isDone()) {
            LOG.warn(
                    "waiting for the zone's settings in ConfigMap {}/{}",
                    SystemNames.NAMESPACE,
                    SystemNames.ZONE_CONFIG_MAP);
        }
        return first.get();
    }

    private synchronized void act(KubernetesClient guarded, MasterView view) {
        if (!closed) {
            parts.keep(Controllers.start(guarded, config, view, clock));
        }
    }

    private synchronized void keepHistory(KubernetesClient guarded, MasterView view) {
        if (!closed) {
            parts.keep(new HistoryController(
                    guarded, view.cache(), view.cache().runsWorkloads() ? view.workloads() : null, clock));
        }
    }

    /**
     * Waits for writes in progress, then releases the Lease. Pods keep running, and the next leader continues from the
     * API server's state.
     */
    @Override
    public void close() {
        end();
        awaitEnd();
        LeaderElection left = election; // The main thread may have started it until it ended.
        if (left != null) {
            left.close();
        }
    }

    /** Stops as if the process had been killed: the next leader must wait for the Lease to expire. */
    void abandon() {
        LeaderElection left = end();
        if (left != null) {
            left.abandon();
        }
        awaitEnd();
    }

    private @Nullable LeaderElection end() {
        closed = true;
        mainThread.interrupt();
        synchronized (this) {
            return election;
        }
    }

    /** Waits for the main thread, which closes each component within a bounded time. */
    private void awaitEnd() {
        try {
            mainThread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
