// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509TrustManager;
import net.statemesh.machine.ListenAddress;
import org.jspecify.annotations.Nullable;

/**
 * Owns the event loops and TLS connections of a process. A connection's first frame has the protocol version as its id
 * and the topic as its body.
 */
public final class Transport implements AutoCloseable {
    private static final long VERSION = 1;
    private static final int MAX_FRAME_BYTES = 16 << 20;
    private static final int MAX_UNSENT_BYTES = 64 << 20;
    private static final int MAX_LINES = 8_192;
    private static final int CONNECT_MILLIS = 2_000;

    @FunctionalInterface
    public interface Service {
        /** The peer's name comes from its certificate. The service must authorize it and validate the topic. */
        Line.Receiver open(Line line, String peer, String topic);
    }

    private final EventLoopGroup loops;
    private final SslContext client;
    private final SslContext server;
    private final ChannelGroup accepted;

    /** The listeners and the outgoing connections. */
    private final ChannelGroup opened;

    private final BiPredicate<String, InetAddress> admits;

    public Transport(Credentials credentials) throws IOException {
        this(credentials, (_, _) -> true);
    }

    /** @param admits checks the peer's name and address on each new connection, in both directions */
    public Transport(Credentials credentials, BiPredicate<String, InetAddress> admits) throws IOException {
        this.admits = admits;
        KeyManager key = credentials.keyManager();
        X509TrustManager zone = credentials.trusting(_ -> true);
        // Peers are verified by name, not by address.
        client = SslContextBuilder.forClient()
                .keyManager(key)
                .trustManager(zone)
                .endpointIdentificationAlgorithm(null)
                .protocols("TLSv1.3")
                .build();
        server = SslContextBuilder.forServer(key)
                .trustManager(zone)
                .clientAuth(ClientAuth.REQUIRE)
                .protocols("TLSv1.3")
                .build();
        loops = new MultiThreadIoEventLoopGroup(
                Runtime.getRuntime().availableProcessors(),
                new DefaultThreadFactory("storage", true),
                EpollIoHandler.newFactory());
        accepted = new DefaultChannelGroup(loops.next(), true);
        opened = new DefaultChannelGroup(loops.next(), true);
    }

    public EventLoop loop() {
        return loops.next();
    }

    public void listen(String address, Service service) {
        opened.add(new ServerBootstrap()
                .group(loops)
                .channel(EpollServerSocketChannel.class)
                .childHandler(initializer(server, channel -> {
                    if (accepted.size() >= MAX_LINES) {
                        throw new IllegalStateException("more than " + MAX_LINES + " connections");
                    }
                    accepted.add(channel);
                    return new Line(channel.eventLoop(), (line, peer) -> opening(line, peer, service), () -> {});
                }))
                .bind(socket(address))
                .syncUninterruptibly()
                .channel());
    }

    private void requireAdmitted(Line line, String peer) {
        if (!admits.test(peer, line.peerAddress())) {
            throw new IllegalStateException(
                    "the zone has no node " + peer + " at " + line.peerAddress().getHostAddress());
        }
    }

    private Line.Receiver opening(Line line, String peer, Service service) {
        requireAdmitted(line, peer);
        return new Line.Receiver() {
            private Line.@Nullable Receiver opened;

            @Override
            public void frame(long id, ByteBuf body) {
                if (opened != null) {
                    opened.frame(id, body);
                } else if (id == VERSION) {
                    opened = service.open(line, peer, body.toString(StandardCharsets.UTF_8));
                } else {
                    throw new IllegalArgumentException(
                            peer + " speaks version " + id + " of the protocol, not " + VERSION);
                }
            }
        };
    }

    /** Returns immediately. Both callbacks run later, on {@code loop}. */
    public Line connect(EventLoop loop, Endpoint to, String topic, Line.Receiver receiver, Runnable broken) {
        Line line = new Line(
                loop,
                (connected, peer) -> {
                    if (!peer.equals(to.name())) {
                        throw new IllegalStateException(peer + " responded instead of " + to);
                    }
                    requireAdmitted(connected, peer);
                    return receiver;
                },
                broken);
        line.sendFirst(VERSION, out -> out.writeCharSequence(topic, StandardCharsets.UTF_8));
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .channel(EpollSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(initializer(client, channel -> {
                    opened.add(channel);
                    return line;
                }));
        loop.execute(() -> ListenAddress.parse(to.address())
                .ifPresentOrElse(
                        address -> bootstrap.connect(address).addListener(attempt -> {
                            if (!attempt.isSuccess()) {
                                line.fail(attempt.cause());
                            }
                        }),
                        () -> line.fail(new IOException(to.name() + " has not reported its address"))));
        return line;
    }

    private static ChannelInitializer<Channel> initializer(SslContext tls, Function<Channel, Line> line) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
                channel.config()
                        .setAllocator(PooledByteBufAllocator.DEFAULT); // the default does not pool extent-sized buffers
                channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_UNSENT_BYTES, MAX_UNSENT_BYTES));
                LengthFieldBasedFrameDecoder frames =
                        new LengthFieldBasedFrameDecoder(MAX_FRAME_BYTES, 0, Integer.BYTES, 0, Integer.BYTES);
                frames.setCumulator(ByteToMessageDecoder.COMPOSITE_CUMULATOR);
                channel.pipeline().addLast(tls.newHandler(channel.alloc()), frames, line.apply(channel));
            }
        };
    }

    /** Parses {@code address:port}, or throws IllegalArgumentException. */
    public static InetSocketAddress socket(String address) {
        return ListenAddress.parse(address)
                .orElseThrow(() -> new IllegalArgumentException("'" + address + "' is not address:port"));
    }

    /**
     * An event loop that is shut down while it runs a task exits without closing its channels, so they are closed
     * first.
     */
    @Override
    public void close() {
        opened.close().awaitUninterruptibly();
        accepted.close().awaitUninterruptibly();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
