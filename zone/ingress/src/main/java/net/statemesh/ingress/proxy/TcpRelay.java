// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.ingress.opening.Postgres;
import net.statemesh.ingress.opening.ProxyHeader;
import net.statemesh.ingress.route.Demand;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/**
 * Relays one TCP connection between a client and a replica. Either side may half-close, but the replica's half-close
 * ends a connection whose TLS the router terminates. Both sides run on the client's event loop. The address list,
 * connection rate and client certificate were checked before the relay is installed.
 */
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive handles a failed write
final class TcpRelay extends SweptHandler {
    private static final int OK_STATUS = 200;
    /** How long a connection outlives its route, so that it survives if the route returns at once. */
    private static final int UNROUTED_SECONDS = 5;

    private final RouterLoop loop;
    private final ProxyHeader addresses;
    private final ReplicaAttempts tries;
    private final Throttle throttle;
    private final Deque<ByteBuf> early = new ArrayDeque<>(1);
    private final long startNanos = System.nanoTime();
    private PathRoute route;
    private @Nullable Hold hold;
    private @Nullable BackPool pool;
    private @Nullable SocketChannel back;
    private boolean awaitsPostgres;
    private boolean clientEnded;
    private boolean replicaEnded;
    private boolean isOver;
    private int quietSinceTick;
    private int lastRoutedTick;
    private int status = OK_STATUS;
    private long sentBytes;

    /** If {@code asksPostgres} is set, the client's PostgreSQL TLS request is first repeated to the replica. */
    TcpRelay(RouterLoop loop, PathRoute route, ProxyHeader addresses, boolean asksPostgres) {
        this.loop = loop;
        this.route = route;
        this.addresses = addresses;
        awaitsPostgres = asksPostgres;
        lastRoutedTick = loop.tick();
        tries = new ReplicaAttempts(loop);
        throttle = new Throttle(loop, route.rules(), addresses.client().getAddress(), this::readReplica);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        super.handlerAdded(added);
        loop.roster().add(this);
        added.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        added.channel().config().setOption(ChannelOption.SO_KEEPALIVE, true);
        Demand demand = route.demand();
        hold = demand == null ? null : Hold.begin(loop, demand, this::resume);
        resume();
    }

    private void resume() {
        quietSinceTick = loop.tick();
        connect();
    }

    private void connect() {
        PathRoute current = loop.routes().table().current(route);
        route = Objects.requireNonNullElse(current, route);
        BackPool chosen = current == null ? null : tries.next(current);
        if (chosen == null) {
            Failure failure = hold == null || current == null ? tries.lastFailure(route) : hold.park(route, tries);
            if (failure != null) {
                fail(failure);
            }
            return;
        }
        pool = chosen;
        chosen.requestStarted();
        ChannelFuture connecting = loop.backBootstrap()
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                // A busy database may keep its window closed for a long time.
                .option(EpollChannelOption.TCP_USER_TIMEOUT, null)
                .handler(new Replica())
                .connect(chosen.address());
        connecting.addListener(_ -> connected(chosen, connecting));
    }

    private void connected(BackPool chosen, ChannelFuture connecting) {
        if (isOver) {
            connecting.channel().close();
        } else if (connecting.isSuccess()) {
            start((SocketChannel) connecting.channel());
        } else {
            chosen.markDown();
            tries.connectFailed(chosen, connecting.cause());
            leavePool();
            connect();
        }
    }

    private void start(SocketChannel replica) {
        back = replica;
        if (hold != null) {
            hold.release();
        }
        Entrypoint.ProxyProtocol version = route.handling().proxyProtocol();
        if (version != null) {
            replica.write(version == Entrypoint.ProxyProtocol.V1 ? addresses.v1() : addresses.v2(false));
        }
        if (awaitsPostgres) {
            replica.writeAndFlush(Unpooled.copyLong(Postgres.TLS_REQUEST));
        } else {
            passEarly(replica);
        }
    }

    private void passEarly(SocketChannel replica) {
        while (!early.isEmpty()) {
            replica.write(early.remove());
        }
        replica.flush();
        readClient(replica.isWritable());
        if (clientEnded) {
            endHalf(replica);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (isOver) {
            ReferenceCountUtil.release(message);
        } else if (back == null || awaitsPostgres) {
            early.add((ByteBuf) message);
            readClient(false);
        } else {
            quietSinceTick = loop.tick();
            back.writeAndFlush(message, back.voidPromise());
            readClient(back.isWritable());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            HalfClosed.keepWritable(ctx.channel());
        }
        if (!clientEnded && (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent)) {
            clientEnded = true;
            if (back != null && !awaitsPostgres) {
                endHalf(back);
            }
        }
    }

    /**
     * Half-closes a side after its pending writes. It closes fully if both sides are done or the router terminates its
     * TLS.
     */
    private void endHalf(SocketChannel side) {
        boolean isLast = (clientEnded && replicaEnded) || side.pipeline().get(SslHandler.class) != null;
        side.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
            var _ = isLast ? side.close() : side.shutdownOutput();
        });
    }

    private void readClient(boolean wanted) {
        context().channel().config().setAutoRead(wanted);
    }

    private void readReplica() {
        if (back != null) {
            back.config().setAutoRead(context().channel().isWritable() && !throttle.holds());
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            readReplica();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        isOver = true;
        loop.roster().remove(this);
        early.forEach(ByteBuf::release);
        early.clear();
        if (back != null) {
            closeWhenWritten(back);
        }
        if (hold != null) {
            hold.end();
        }
        RelayLog.write(
                loop, route, addresses.client(), pool == null ? null : pool.endpoint(), status, sentBytes, startNanos);
        leavePool();
    }

    /** Closes a side after its pending writes, or after {@code drainSeconds} if it stops reading. */
    private void closeWhenWritten(Channel side) {
        ChannelFuture written = side.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        if (!written.isDone()) {
            loop.later(TimeUnit.SECONDS.toNanos(loop.limits().drainSeconds()), side::close);
        }
    }

    private void leavePool() {
        if (pool != null) {
            pool.requestEnded();
            pool = null;
        }
    }

    private void fail(Failure failure) {
        status = failure.status();
        isOver = true;
        if (route.handling().protocol() == Entrypoint.Protocol.RAWTCP
                && context().channel().isOpen()) {
            // Without a reset, the client would take the failure for the end of the response.
            context().channel().config().setOption(ChannelOption.SO_LINGER, 0);
        }
        closeChannel();
    }

    @Override
    void sweep(int tick) {
        int limitSeconds = back == null
                ? loop.limits().reachSeconds()
                : route.timeoutSeconds(loop.limits().tunnelIdleSeconds());
        if (loop.routes().table().current(route) != null) {
            lastRoutedTick = tick;
        }
        boolean isReplicaGone = pool != null && (loop.isLost(pool.endpoint()) || pool.isDrainOver(tick));
        if (isReplicaGone || tick - lastRoutedTick >= UNROUTED_SECONDS) {
            fail(Failure.CLOSED_WITHOUT_ANSWER);
        } else if (tick - quietSinceTick >= limitSeconds) {
            fail(back == null ? tries.outOfTime() : Failure.NO_ANSWER_IN_TIME);
        }
    }

    private final class Replica extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf data = (ByteBuf) message;
            quietSinceTick = loop.tick();
            if (awaitsPostgres) {
                // Extra bytes would reach the client as if TLS had protected them (CVE-2021-23222).
                boolean agrees = data.readableBytes() == 1 && data.readByte() == Postgres.YES;
                data.release();
                awaitsPostgres = !agrees;
                if (agrees) {
                    passEarly((SocketChannel) ctx.channel());
                } else {
                    fail(Failure.MALFORMED_ANSWER);
                }
                return;
            }
            sentBytes += data.readableBytes();
            loop.delivered(route, pool == null ? null : pool.endpoint(), data.readableBytes());
            throttle.sent(data.readableBytes());
            writeLean(data);
            flushChannel();
            readReplica();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                HalfClosed.keepWritable(ctx.channel());
                replicaEnded = true;
                endHalf((SocketChannel) context().channel());
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            if (ctx.channel().isWritable()) {
                readClient(true);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (!isOver) {
                closeWhenWritten(context().channel());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
