// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.binding;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.PriceListReader;
import net.statemesh.api.price.Prices;
import net.statemesh.api.project.Profile;
import net.statemesh.api.project.Project;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.SettingsView;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.election.Seats;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import net.statemesh.zone.scheduler.PodRequest;
import net.statemesh.zone.scheduler.SchedulingCore;
import net.statemesh.zone.scheduler.Step;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scheduler {@value net.statemesh.api.SystemNames#SCHEDULER}, and, if {@code alone} is set, acts as
 * Kubernetes' default scheduler.
 *
 * <p>Watch handlers feed nodes, pods and applications into the pure {@link SchedulingCore}. One virtual thread takes
 * steps from the core, and sleeps until the next change or backoff expiry if there is none. One lock guards the core,
 * so decisions are sequential.
 *
 * <p>{@link StepWriters} writes the steps concurrently, outside the lock. This is safe because the core reserves
 * capacity when it decides. A failed write is reported back to the core, which undoes its assumption and retries.
 */
public final class SchedulingController implements AutoCloseable {
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration PRICE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration LOAD_INTERVAL = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(SchedulingController.class);

    private static final int CLAIM_WORKERS = 4;
    private static final String DEFAULT_SCHEDULER = "default-scheduler";

    private final ZoneCache cache;
    private final Seats seats;
    private final Set<String> names;
    private final StepWriters writers;
    private final ClaimGate claims;
    private final Workers<ObjectKey> claimWorkers;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final SchedulingCore core = new SchedulingCore();
    private final Thread loop;
    private boolean closed;
    private boolean allowUnisolated;

    /** Starts beside Kubernetes' default scheduler, without elections. */
    public SchedulingController(ZoneCache cache, Bindings bindings, EventRecorder events) {
        this(cache, bindings, events, false);
    }

    /** Starts in a zone without elections. */
    public SchedulingController(ZoneCache cache, Bindings bindings, EventRecorder events, boolean alone) {
        this(cache, bindings, new Seats(), alone);
    }

    /**
     * Starts scheduling. The cache must be synced.
     *
     * @param alone whether to schedule the pods of the default scheduler too
     */
    public SchedulingController(ZoneCache cache, Bindings bindings, Seats seats, boolean alone) {
        this.cache = cache;
        this.seats = seats;
        this.names = alone ? Set.of(SystemNames.SCHEDULER, DEFAULT_SCHEDULER) : Set.of(SystemNames.SCHEDULER);
        this.writers = new StepWriters(cache, bindings, this::failed, this::notReported, this::notEvicted);
        WorkQueue<ObjectKey> waitingForClaims = new WorkQueue<>();
        this.claims = new ClaimGate(
                waitingForClaims,
                key -> pending(key.toString()),
                bindings::claim,
                this::claimsReleased,
                InstantSource.system());
        this.claimWorkers = Workers.start("claims", CLAIM_WORKERS, waitingForClaims, claims::check);
        cache.applications().addEventHandler(ChangeHandler.of(this::applicationChanged, this::applicationGone));
        cache.nodes().addEventHandler(ChangeHandler.of(this::nodeChanged, this::nodeGone));
        cache.pods().addEventHandler(ChangeHandler.of(this::podChanged, this::podGone));
        cache.projects().addEventHandler(ChangeHandler.of(this::projectChanged, this::projectChanged));
        cache.applications().getIndexer().list().forEach(this::applicationChanged);
        cache.onOperatorSettings(name -> locked(() ->
                Optional.ofNullable(cache.nodes().getIndexer().getByKey(name)).ifPresent(this::nodeChanged)));
        seats.listen(this::putAllNodes);
        putAllNodes();
        cache.pods().getIndexer().list().forEach(this::podChanged);
        cache.isolation().useForecast(this::wouldSupport);
        this.loop = Thread.ofVirtual().name("scheduler").start(this::run);
    }

    /**
     * Follows the zone settings. Until they are known, nodes without network policy enforcement serve one project each.
     */
    public void follow(SettingsView settings) {
        Runnable update = () -> locked(() -> {
            allowUnisolated = settings.get().allowUnisolated();
            putAllNodes();
        });
        settings.onChange(update);
        var _ = settings.first().thenRun(update);
    }

    /** Polls the zone's prices while any node has an offer or a tier, until the result is closed. */
    public Daemon followPrices(KubernetesClient client) {
        PriceListReader prices = new PriceListReader(client);
        return Daemon.start("price-cap", Set.of(), () -> {
            if (cache.nodes().getIndexer().list().stream()
                    .anyMatch(node -> Metadata.annotations(node).containsKey(Prices.ANNOTATION)
                            || TrustTier.of(node) != TrustTier.VOUCHED)) {
                PriceList list = prices.read(Instant.now().getEpochSecond()).orElse(PriceList.NONE);
                locked(() -> {
                    if (core.usePrices(list)) {
                        putAllNodes();
                    }
                });
            }
            return PRICE_INTERVAL;
        });
    }

    /** Polls the load of the nodes in a zone with control machines, until the result is closed. */
    public Daemon followLoads(KubernetesClient client) {
        return Daemon.start("node-loads", Set.of(), () -> {
            if (cache.isDedicatedCluster()) {
                Map<String, Double> loads = NodeLoads.read(client, cache);
                locked(() -> core.reportLoads(loads));
            }
            return LOAD_INTERVAL;
        });
    }

    /** Returns whether a replacement of this bound pod would now spread its application more evenly. */
    public boolean wouldSpread(Pod pod) {
        PodRequest request = request(pod);
        lock.lock();
        try {
            return core.wouldSpread(request, pod.getSpec().getNodeName());
        } finally {
            lock.unlock();
        }
    }

    private boolean wouldSupport(Pod pod) {
        PodRequest request = request(pod);
        lock.lock();
        try {
            return !closed && core.wouldSupport(request, nowMillis());
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Optional<Step> step = awaitStep();
                if (step.isEmpty()) {
                    return;
                }
                writers.perform(step.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Step> decide() {
        try {
            expireStandings();
            return core.next(nowMillis());
        } catch (RuntimeException e) {
            LOG.error("scheduling a pod failed, will be tried again", e);
            return Optional.empty();
        }
    }

    /** Blocks until there is a step, or returns empty when closed. */
    private Optional<Step> awaitStep() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closed) {
                Optional<Step> step = decide();
                if (step.isPresent()) {
                    return step;
                }
                OptionalLong due = core.dueMillis(nowMillis());
                if (due.isEmpty()) {
                    changed.await();
                } else {
                    var _ = changed.await(Math.max(1, due.getAsLong() - nowMillis()), TimeUnit.MILLISECONDS);
                }
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    private void failed(PodRequest pod) {
        locked(() -> {
            core.bindFailed(pod, nowMillis());
            // The core ignores changes of the project while the pod is being bound.
            pending(pod.key()).ifPresent(this::podChanged);
        });
    }

    private void claimsReleased(ObjectKey pod) {
        locked(() -> pending(pod.toString()).ifPresent(this::podChanged));
    }

    private Optional<Pod> pending(String key) {
        return Optional.ofNullable(cache.pods().getIndexer().getByKey(key)).filter(this::isOurs);
    }

    private void notReported(PodRequest pod) {
        locked(() -> core.reportFailed(pod, nowMillis()));
    }

    private void notEvicted(String uid) {
        locked(() -> core.evictionFailed(uid));
    }

    /** Holds the lock throughout, so that no decision sees half an election and no newer node update is overwritten. */
    private void putAllNodes() {
        locked(() -> cache.nodes().getIndexer().list().forEach(this::nodeChanged));
    }

    private void expireStandings() {
        if (core.setWallTime(Instant.now())) {
            putAllNodes();
        }
    }

    private void nodeChanged(Node node) {
        locked(() -> {
            expireStandings();
            core.putNode(
                    node, seats.of(node), allowUnisolated, cache.operatorSettings(Metadata.name(node)), nowMillis());
        });
    }

    private void nodeGone(Node node) {
        locked(() -> core.removeNode(node.getMetadata().getName(), nowMillis()));
    }

    private void podChanged(Pod pod) {
        if (isOurs(pod)) {
            // Another cluster's storage classes may provision a volume only after its pod has been bound.
            (cache.isDedicatedCluster() ? claims.admit(pod) : Optional.of(pod)).ifPresent(this::want);
        } else if (pod.getSpec().getNodeName() == null) {
            podGone(pod);
        } else {
            claims.forget(pod);
            locked(() -> core.putPod(pod, nowMillis()));
        }
    }

    private void want(Pod pod) {
        PodRequest wanted = request(pod);
        String nominated = pod.getStatus() == null ? null : pod.getStatus().getNominatedNodeName();
        locked(() -> core.want(wanted, nominated, nowMillis()));
    }

    private void podGone(Pod pod) {
        claims.forget(pod);
        String uid = Objects.requireNonNullElse(pod.getMetadata().getUid(), "");
        locked(() -> core.removePod(uid, ObjectKey.of(pod).toString(), nowMillis()));
    }

    /** Sets what preemption should leave: one less than the admitted replicas, but at least one. */
    private void applicationChanged(Application application) {
        int wanted = application.getSpec() == null ? 0 : application.admittedReplicas();
        int floor = wanted == 0 ? 0 : Math.max(1, wanted - 1);
        locked(() -> core.floor(ObjectKey.of(application).toString(), floor));
    }

    private void applicationGone(Application application) {
        locked(() -> core.floor(ObjectKey.of(application).toString(), 0));
    }

    /** Updates the project's pending pods, because its profile and trust tier determine their nodes. */
    private void projectChanged(Project project) {
        cache.podsOfProject(project.getMetadata().getName()).stream()
                .filter(this::isOurs)
                .forEach(this::podChanged);
    }

    private PodRequest request(Pod pod) {
        return PodRequest.of(pod, profile(pod.getMetadata().getNamespace()), cache.projectTrust(pod));
    }

    private Profile profile(String project) {
        Project found = cache.projects().getIndexer().getByKey(project);
        return found == null || found.getSpec() == null
                ? Profile.CLOUD
                : found.getSpec().profile();
    }

    private boolean isOurs(Pod pod) {
        return names.contains(Objects.requireNonNullElse(pod.getSpec().getSchedulerName(), DEFAULT_SCHEDULER))
                && pod.getSpec().getNodeName() == null
                && pod.getMetadata().getDeletionTimestamp() == null;
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void locked(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for writes in progress. */
    @Override
    public void close() {
        locked(() -> closed = true);
        claimWorkers.close();
        try {
            var _ = loop.join(GRACE);
            writers.close(GRACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
