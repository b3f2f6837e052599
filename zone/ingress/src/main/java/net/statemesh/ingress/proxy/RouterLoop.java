// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.route.AddressRange;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.http1.ResponseHead;
import net.statemesh.ingress.limit.ApplicationUsage;
import net.statemesh.ingress.limit.Meter;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.route.Routes;
import net.statemesh.ingress.rules.Gzip;
import org.jspecify.annotations.Nullable;

/**
 * The state of one event loop: parser buffers, connection pools, counters and deadlines. Only its own thread touches
 * the mutable state, so it needs no locks. Time is measured in ticks, one per {@link #sweep}.
 *
 * <p>Other threads must submit calls such as {@link #sweep}, {@link #end} and {@link #metricsCopy} to
 * {@link #eventLoop}. All connections share the scratch buffers and heads, so none may be kept across events.
 */
public final class RouterLoop {
    /** During shutdown, a newly accepted client has this long to send its request. */
    private static final int FIRST_REQUEST_SECONDS = 2;

    private final EventLoop eventLoop;
    private final Limits limits;
    private final Supplier<Routes> routes;
    private final ReplicaStates replicas;
    private final Bootstrap backBootstrap;
    private final AccessLogBuffer accessLog;
    private final RequestIds requestIds;
    private final DeferredFlushes flushes;
    private final LoopMetrics metrics = new LoopMetrics();
    private final SweptHandler.Roster roster = new SweptHandler.Roster();
    private final Hold.Parked parked = new Hold.Parked();
    private final Map<Endpoint, BackPool> pools = new HashMap<>();
    private final byte[] scratch;
    private final RequestHead requestHead;
    private final ResponseHead responseHead;
    private final Meter meter;
    private final Executor passwordWork;
    private final ResponseEdits edits;
    private final RequestFields requestFields = new RequestFields();
    private final Gzip.Pool compressors = new Gzip.Pool();
    private final FairShares shares = new FairShares(next -> later(0, next));
    private final HandshakeTurns handshakes = new HandshakeTurns(next -> later(0, next));
    private byte[] fieldBlock = new byte[0];
    private List<String> trustedTexts = List.of();
    private List<AddressRange> trustedProxies = List.of();
    private int tick;
    private boolean stopping;
    private boolean handingOver;

    /** Creates a loop that shares no rate limits with others. */
    public RouterLoop(
            EventLoop eventLoop,
            Class<? extends Channel> channelType,
            Limits limits,
            Supplier<Routes> routes,
            ReplicaStates replicas,
            AccessLog accessLog,
            long seed) {
        this(
                eventLoop,
                channelType,
                limits,
                routes,
                replicas,
                accessLog,
                seed,
                Meter.of(InstantSource.system(), seed),
                ForkJoinPool.commonPool());
    }

    public RouterLoop(
            EventLoop eventLoop,
            Class<? extends Channel> channelType,
            Limits limits,
            Supplier<Routes> routes,
            ReplicaStates replicas,
            AccessLog accessLog,
            long seed,
            Meter meter,
            Executor passwordWork) {
        this.meter = meter;
        this.passwordWork = passwordWork;
        this.edits = new ResponseEdits(limits);
        this.eventLoop = eventLoop;
        this.limits = limits;
        this.routes = routes;
        this.replicas = replicas;
        this.backBootstrap = Http1Back.bootstrap(eventLoop, channelType, limits);
        this.accessLog = new AccessLogBuffer(accessLog);
        this.requestIds = new RequestIds(seed);
        this.flushes = new DeferredFlushes(eventLoop);
        this.scratch = new byte[limits.maxHeadBytes()];
        this.requestHead = new RequestHead(limits.maxHeaders());
        this.responseHead = new ResponseHead(limits.maxHeaders());
    }

    /** Checks all deadlines. Called about once a second. */
    public void sweep(int newTick) {
        tick = newTick;
        parked.resume(_ -> true);
        roster.sweep(newTick);
        pools.values().removeIf(pool -> pool.hasEnded() && pool.isUnused());
        metrics.accessLogDropped = accessLog.flush();
    }

    /**
     * Handles a route change: drains the terminated replicas, and immediately retries or fails requests that wait for a
     * dead node or for a changed route.
     */
    public void end(List<Endpoint> ended) {
        boolean lost = false;
        for (Endpoint endpoint : ended) {
            BackPool pool = pools.get(endpoint);
            if (pool != null) {
                pool.end();
                lost |= isLost(endpoint);
            }
        }
        if (lost) {
            roster.sweep(tick);
        }
        parked.resume(route -> !route.equals(routes().table().current(route)));
    }

    /**
     * Waits for the application's fair share and applies the rules. The callback receives the router's own response, or
     * null if the request may proceed. Once a connection has reset a stream, its requests first wait for the rest of the
     * input, so that one whose reset has already arrived costs no connection to a replica.
     */
    void admit(
            ClientConnection peer,
            PathRoute path,
            @Nullable RuledRequest ruled,
            Consumer<@Nullable LocalResponse> decided) {
        if (peer.resetsStreams()) {
            eventLoop.execute(() -> admit(path, ruled, decided));
        } else {
            admit(path, ruled, decided);
        }
    }

    private void admit(PathRoute path, @Nullable RuledRequest ruled, Consumer<@Nullable LocalResponse> decided) {
        Runnable decide = ruled == null ? () -> decided.accept(null) : () -> ruled.decide(decided);
        if (shares.mayBegin(path.owner(), tick)) {
            decide.run();
        } else {
            shares.await(path.owner(), decide);
        }
    }

    /** Schedules a task. Even with no delay, pending I/O runs first. */
    void later(long nanos, Runnable task) {
        var _ = eventLoop.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /** Whether the replica's node is dead. */
    boolean isLost(Endpoint endpoint) {
        return routes().lost().contains(endpoint);
    }

    /** Starts shutdown: requests in flight may finish, but connections are no longer reused. */
    public void stop() {
        stopping = true;
        pools.values().forEach(BackPool::closeIdle);
        roster.sweep(tick);
        accessLog.flush();
    }

    /** Like {@link #stop}, but a recently used connection may send one more request, which would otherwise cross the close. */
    public void handOver() {
        handingOver = true;
        stop();
    }

    /** Returns the number of swept handlers, which is 0 once the loop has drained. */
    public int busy() {
        return roster.size();
    }

    /** Returns the replica's pool, creating or reviving it. */
    BackPool pool(Endpoint endpoint) {
        BackPool pool = pools.get(endpoint);
        if (pool == null) {
            pool = new BackPool(this, endpoint);
            pools.put(endpoint, pool);
        } else if (pool.hasEnded()) {
            pool.revive();
        }
        return pool;
    }

    public LoopMetrics metricsCopy() {
        return metrics.copy();
    }

    public EventLoop eventLoop() {
        return eventLoop;
    }

    Limits limits() {
        return limits;
    }

    Routes routes() {
        return routes.get();
    }

    List<AddressRange> trustedProxies() {
        ZoneSettings zone = routes().zone();
        List<String> texts = zone == null ? List.of() : zone.edge().trustedProxies();
        if (!texts.equals(trustedTexts)) {
            trustedTexts = texts;
            trustedProxies = AddressRange.of(texts);
        }
        return trustedProxies;
    }

    /** A trusted proxy connects for many clients, so the limits for one address do not apply to it. */
    boolean isTrustedProxy(InetAddress peer) {
        return AddressRange.anyHas(trustedProxies(), peer);
    }

    ReplicaStates replicas() {
        return replicas;
    }

    Bootstrap backBootstrap() {
        return backBootstrap.clone();
    }

    AccessLogBuffer accessLog() {
        return accessLog;
    }

    RequestIds requestIds() {
        return requestIds;
    }

    DeferredFlushes flushes() {
        return flushes;
    }

    LoopMetrics metrics() {
        return metrics;
    }

    Hold.Parked parked() {
        return parked;
    }

    SweptHandler.Roster roster() {
        return roster;
    }

    byte[] scratch() {
        return scratch;
    }

    /** Returns scratch space for any HPACK-encoded response head, which is barely longer than its text. */
    byte[] fieldBlock() {
        if (fieldBlock.length == 0) {
            fieldBlock = new byte[2 * edits.maxBytes()];
        }
        return fieldBlock;
    }

    Meter meter() {
        return meter;
    }

    /** The counters that all loops share. */
    public ApplicationUsage usage() {
        return meter.usage();
    }

    void count(@Nullable PathRoute route, int status) {
        if (route != null) {
            meter.usage().finished(route.owner(), status);
        }
    }

    void delivered(@Nullable PathRoute route, @Nullable Endpoint replica, int bytes) {
        if (route != null && replica != null) {
            meter.usage().delivered(route.owner(), replica.replica(), bytes);
        }
    }

    Executor passwordWork() {
        return passwordWork;
    }

    ResponseEdits edits() {
        return edits;
    }

    RequestFields requestFields() {
        return requestFields;
    }

    Gzip.Pool compressors() {
        return compressors;
    }

    HandshakeTurns handshakes() {
        return handshakes;
    }

    FairShares shares() {
        return shares;
    }

    RequestHead requestHead() {
        return requestHead;
    }

    ResponseHead responseHead() {
        return responseHead;
    }

    int tick() {
        return tick;
    }

    /**
     * Returns the idle timeout of a client connection in seconds.
     *
     * @param used whether it has sent a request
     */
    int idleTimeoutSeconds(boolean used) {
        if (!stopping) {
            return limits.keepAliveSeconds();
        }
        return used && !handingOver ? 0 : FIRST_REQUEST_SECONDS;
    }

    boolean isStopping() {
        return stopping;
    }
}
