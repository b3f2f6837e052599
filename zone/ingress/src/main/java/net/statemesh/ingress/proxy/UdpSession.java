// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.IoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.unix.Socket;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Objects;
import net.statemesh.ingress.opening.ProxyHeader;
import net.statemesh.ingress.route.Demand;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/**
 * Relays one client's datagrams to one replica through a dedicated socket. Responses are limited to a multiple of the
 * bytes received, which prevents amplification attacks. Confined to the event loop of its {@link UdpPort}, which admits
 * the datagrams and closes the session.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a datagram may be lost
final class UdpSession extends ChannelInboundHandlerAdapter {
    static final int IDLE_SECONDS = 60;

    /** The factor that QUIC allows for an unvalidated address (RFC 9000, 8). */
    private static final int AMPLIFICATION = 3;
    /** The IPv4 and UDP headers, which count because amplification concerns whole packets. */
    private static final int HEAD_BYTES = 28;

    private static final int MAX_DATAGRAM_BYTES = 65_535;
    private static final int OK_STATUS = 200;
    private static final ByteBuffer NOTHING = ByteBuffer.allocateDirect(1);

    private final RouterLoop loop;
    private final BackPool replica;
    private final Channel front;
    private final InetSocketAddress client;
    private final ChannelFuture back;
    private final Throttle throttle;
    private final @Nullable Hold hold;
    private final long startNanos = System.nanoTime();
    private PathRoute route;
    private long creditBytes;
    private long sentBytes;
    private int quietSinceTick;
    private int introducedTick;

    UdpSession(
            RouterLoop loop,
            PathRoute route,
            BackPool replica,
            Channel front,
            InetSocketAddress client,
            Bootstrap sockets) {
        this.loop = loop;
        this.route = route;
        this.replica = replica;
        this.front = front;
        this.client = client;
        Demand demand = route.demand();
        hold = demand == null ? null : Hold.begin(loop, demand, () -> {});
        throttle = new Throttle(loop, route.rules(), client.getAddress(), () -> {});
        replica.requestStarted();
        back = withEmptyDatagrams(sockets.clone()).handler(this).connect(replica.address());
        introduce();
    }

    /**
     * On a connected socket, Netty sees an empty datagram only through recvmmsg, which it uses when the buffer has
     * space for two.
     */
    private static Bootstrap withEmptyDatagrams(Bootstrap socket) {
        return Epoll.isAvailable()
                        && socket.config().group() instanceof IoEventLoop io
                        && io.isIoType(EpollIoHandler.class)
                ? socket.option(EpollChannelOption.MAX_DATAGRAM_PAYLOAD_SIZE, MAX_DATAGRAM_BYTES)
                        .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(2 * MAX_DATAGRAM_BYTES))
                : socket;
    }

    private void introduce() {
        introducedTick = loop.tick();
        if (route.handling().proxyProtocol() == null && Introduction.canBeMadeOf(client)) {
            back.addListener(_ -> send(back.channel(), Introduction.of(client, replica.address())));
        }
    }

    void sweep() {
        if (loop.tick() - introducedTick >= Introduction.REPEAT_SECONDS) {
            introduce();
        }
    }

    /** Uses a large receive buffer, because Netty would truncate datagrams at 2 KiB. */
    static Bootstrap bootstrap(RouterLoop loop, Class<? extends DatagramChannel> type) {
        return new Bootstrap()
                .group(loop.eventLoop())
                .channel(type)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(MAX_DATAGRAM_BYTES));
    }

    /** Whether the session can keep its replica. If so, it adopts the current route. */
    boolean canContinue(PathRoute now) {
        boolean stays = now.owner().equals(route.owner())
                && !replica.hasEnded()
                && !loop.isLost(replica.endpoint())
                && !(replica.isDown() && now.endpointCount() > 1)
                && back.cause() == null;
        route = stays ? now : route;
        return stays;
    }

    /** Takes ownership of the buffer. */
    void fromClient(ByteBuf data) {
        quietSinceTick = loop.tick();
        if (Introduction.isImitatedBy(data, replica.address())) {
            data.release();
            return;
        }
        Rules rules = route.rules();
        Integer factor = rules == null ? null : rules.written().maxAmplification();
        creditBytes += (long) Objects.requireNonNullElse(factor, AMPLIFICATION) * (HEAD_BYTES + data.readableBytes());
        ByteBuf whole = route.handling().proxyProtocol() == null
                ? data
                : Unpooled.wrappedBuffer(
                        new ProxyHeader(client, (InetSocketAddress) front.localAddress()).v2(true), data);
        back.addListener(_ -> {
            if (whole.isReadable()) {
                send(back.channel(), whole);
            } else {
                sendEmpty(back.channel(), whole, replica.address());
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf data = ((DatagramPacket) message).content();
        int bytes = HEAD_BYTES + data.readableBytes();
        if (bytes > creditBytes) {
            loop.meter()
                    .refusals()
                    .count(
                            route.project(),
                            route.application(),
                            client.getAddress(),
                            "a response over maxAmplification");
        }
        if (bytes > creditBytes || throttle.holds()) {
            data.release();
            return;
        }
        quietSinceTick = loop.tick();
        creditBytes -= bytes;
        sentBytes += data.readableBytes();
        loop.delivered(route, replica.endpoint(), data.readableBytes());
        throttle.sent(bytes);
        if (data.isReadable()) {
            send(front, new DatagramPacket(data, client));
        } else {
            sendEmpty(front, data, client);
        }
    }

    /** Sends directly on the socket, because Netty skips empty writes. The NIO transport cannot do this. */
    private void sendEmpty(Channel channel, ByteBuf empty, InetSocketAddress to) {
        empty.release();
        if (channel instanceof EpollDatagramChannel epoll && epoll.isActive() && epoll.fd() instanceof Socket socket) {
            try {
                socket.sendTo(NOTHING, 0, 0, to.getAddress(), to.getPort());
            } catch (IOException _) {
                loop.metrics().connectFailures++;
            }
        }
    }

    /** Drops the datagram instead of queuing it, because late is worse than lost. */
    private static void send(Channel socket, Object datagram) {
        if (socket.isWritable()) {
            socket.writeAndFlush(datagram);
        } else {
            ReferenceCountUtil.release(datagram);
        }
    }

    /** Usually means that nothing listens on the replica's port. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        loop.metrics().connectFailures++;
        replica.markDown();
    }

    int quietSeconds() {
        return loop.tick() - quietSinceTick;
    }

    boolean isIdle() {
        return quietSeconds() >= route.timeoutSeconds(IDLE_SECONDS);
    }

    /** Must be called only once. Always returns true, for use in a predicate. */
    boolean close() {
        back.channel().close();
        replica.requestEnded();
        if (hold != null) {
            hold.end();
        }
        RelayLog.write(loop, route, client, replica.endpoint(), OK_STATUS, sentBytes, startNanos);
        return true;
    }
}
