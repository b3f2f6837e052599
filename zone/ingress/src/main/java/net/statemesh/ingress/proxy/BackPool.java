// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLException;
import net.statemesh.api.route.RouteRules;
import net.statemesh.ingress.proxy.ReplicaStates.ReplicaState;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.tls.BackendContexts;
import org.jspecify.annotations.Nullable;

/**
 * One event loop's connection pool for one replica.
 *
 * <p>An {@link Exchange} takes an idle connection or calls {@link #connect}. At most {@code maxPendingConnects}
 * attempts run at once. Further exchanges wait in a bounded FIFO queue, which is served whenever an attempt finishes or
 * a connection is returned. Exchanges that no longer wait are skipped there, so cancellation never searches the queue.
 * For an HTTP/2 backend, each "connection" is a stream of the {@link H2cPool}.
 *
 * <p>After {@link #end}, the pool keeps no idle connections, and requests in flight have {@code drainSeconds} to
 * finish. The loop discards the pool once it is unused, unless a route has revived it.
 *
 * <p>The pool is confined to its event loop. Only its {@link ReplicaState}, with the backoff and the total requests in
 * flight, is shared between loops.
 */
final class BackPool {
    private static final int MAX_WAITING = 1024;

    private final RouterLoop loop;
    private final Endpoint endpoint;
    private final InetSocketAddress address;
    // LIFO, so that surplus connections age out.
    private final ArrayDeque<Http1Back> idle = new ArrayDeque<>();
    private final ArrayDeque<Exchange> waiting = new ArrayDeque<>(0);
    private @Nullable H2cPool h2c;
    private int pendingConnects;
    private ReplicaState state;
    private int inFlight;
    private int endedTick = Integer.MAX_VALUE;

    BackPool(RouterLoop loop, Endpoint endpoint) {
        this.loop = loop;
        this.endpoint = endpoint;
        this.address = new InetSocketAddress(InetAddress.ofLiteral(endpoint.address()), endpoint.port());
        this.state = loop.replicas().of(endpoint);
    }

    @Nullable
    Http1Back takeIdle() {
        return idle.pollFirst();
    }

    /**
     * Takes the newest idle connection if it was used within about a second, so that the replica is unlikely to have
     * closed it.
     */
    @Nullable
    Http1Back takeFresh(int tick) {
        Http1Back newest = idle.peekFirst();
        return newest != null && newest.idleSinceTick() >= tick - 1 ? idle.pollFirst() : null;
    }

    /** Pools a connection. Returns false if the caller must close it. */
    boolean keep(Http1Back back) {
        if (hasEnded() || loop.isStopping() || idle.size() >= loop.limits().maxIdlePerReplica()) {
            return false;
        }
        idle.addFirst(back);
        return true;
    }

    void forget(Http1Back back) {
        idle.remove(back);
    }

    /** Opens a connection or queues the exchange. Returns false if the queue is full. */
    boolean connect(Exchange exchange) {
        if (pendingConnects < loop.limits().maxPendingConnects()) {
            open(exchange);
            return true;
        }
        if (waiting.size() >= MAX_WAITING) {
            return false;
        }
        waiting.addLast(exchange);
        return true;
    }

    private void open(Exchange exchange) {
        pendingConnects++;
        Http1Back back = new Http1Back(loop, this);
        Endpoint.Transport transport = endpoint.transport();
        Future<?> connecting = transport == null
                ? loop.backBootstrap().handler(back).connect(address)
                : transport.http2() ? openStream(back) : connectWithTls(back, transport);
        connecting.addListener(done -> {
            pendingConnects--;
            if (done.isSuccess()) {
                state.markUp();
                exchange.connected(back);
            } else {
                markDown();
                exchange.connectFailed(this, done.cause());
            }
            serveWaiting();
        });
    }

    private Future<?> openStream(Http1Back back) {
        Future<?> opening = h2c().open(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel stream) {
                stream.pipeline().addLast(new H2cBridge(loop.limits().maxHeaders() + 2 * RouteRules.MAX_ITEMS), back);
            }
        });
        return opening == null
                ? loop.eventLoop()
                        .newFailedFuture(new RejectedExecutionException("too many requests wait for a stream"))
                : opening;
    }

    /** Completes after the handshake, so that a request is never sent to a replica that failed verification. */
    private Future<?> connectWithTls(Http1Back back, Endpoint.Transport transport) {
        Promise<Boolean> ready = loop.eventLoop().newPromise();
        ChannelFuture connecting = loop.backBootstrap()
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        SslHandler tls = BackendContexts.handler(transport.verified(), false, channel.alloc());
                        channel.pipeline().addLast(tls, back);
                    }
                })
                .connect(address);
        connecting.addListener(_ -> {
            if (!connecting.isSuccess()) {
                ready.setFailure(connecting.cause());
                return;
            }
            connecting
                    .channel()
                    .pipeline()
                    .get(SslHandler.class)
                    .handshakeFuture()
                    .addListener(handshake -> {
                        if (handshake.isSuccess()) {
                            ready.setSuccess(true);
                        } else {
                            ready.setFailure(new SSLException(handshake.cause()));
                        }
                    });
        });
        return ready;
    }

    void serveWaiting() {
        while (!waiting.isEmpty()) {
            boolean stillWaits = waiting.getFirst().waitsFor(this);
            Http1Back free = stillWaits ? takeIdle() : null;
            if (stillWaits && free == null && pendingConnects >= loop.limits().maxPendingConnects()) {
                return;
            }
            Exchange first = waiting.removeFirst();
            if (free != null) {
                first.connected(free);
            } else if (stillWaits) {
                open(first);
            }
        }
    }

    void markDown() {
        state.markDown(loop.tick());
    }

    /** Deprioritizes the replica after a response timeout, and closes its idle connections, which may hang too. */
    void unresponsive() {
        state.markUnresponsive(loop.tick());
        closeIdle();
    }

    H2cPool h2c() {
        if (h2c == null) {
            h2c = new H2cPool(loop, address, endpoint.transport());
        }
        return h2c;
    }

    /** Whether the replica failed recently, so that others are tried first. */
    boolean isDown() {
        return state.isDown(loop.tick());
    }

    /** Starts draining, because the replica has terminated. */
    void end() {
        endedTick = loop.tick();
        loop.replicas().forget(endpoint, state);
        closeIdle();
        if (h2c != null) {
            h2c.close();
            h2c = null;
        }
    }

    /** Reverts {@link #end} when a route lists the replica again. */
    void revive() {
        endedTick = Integer.MAX_VALUE;
        ReplicaState current = loop.replicas().of(endpoint);
        if (!current.equals(state)) {
            state.addInFlight(-inFlight);
            current.addInFlight(inFlight);
            state = current;
        }
    }

    void closeIdle() {
        for (Http1Back back = idle.pollFirst(); back != null; back = idle.pollFirst()) {
            back.close();
        }
    }

    boolean hasEnded() {
        return endedTick != Integer.MAX_VALUE;
    }

    boolean isDrainOver(int tick) {
        return hasEnded() && tick - endedTick >= loop.limits().drainSeconds();
    }

    boolean isUnused() {
        return inFlight == 0 && pendingConnects == 0 && idle.isEmpty();
    }

    void requestStarted() {
        inFlight++;
        state.addInFlight(1);
    }

    void requestEnded() {
        inFlight--;
        state.addInFlight(-1);
    }

    int inFlightEverywhere() {
        return state.inFlight();
    }

    InetSocketAddress address() {
        return address;
    }

    Endpoint endpoint() {
        return endpoint;
    }
}
