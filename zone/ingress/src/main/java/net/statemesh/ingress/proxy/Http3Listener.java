// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DatagramChannel;
import io.netty.handler.codec.http3.DefaultHttp3SettingsFrame;
import io.netty.handler.codec.http3.Http3;
import io.netty.handler.codec.http3.Http3ErrorCode;
import io.netty.handler.codec.http3.Http3ServerConnectionHandler;
import io.netty.handler.codec.http3.Http3Settings;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.tls.SniContexts;

/**
 * Serves HTTP/3 (RFC 9114) on one UDP socket and one event loop, using quiche through Netty. Early data is disabled
 * because it can be replayed.
 */
public final class Http3Listener {
    private static final int STREAM_WINDOW_BYTES = 256 << 10;
    private static final int SOCKET_BUFFER_BYTES = 2 << 20;

    private Http3Listener() {}

    public static Bootstrap bootstrap(
            RouterLoop loop,
            Class<? extends DatagramChannel> type,
            ConnectionLimits connections,
            SniContexts contexts,
            SecureRandom random) {
        Limits limits = loop.limits();
        ChannelHandler codec = Http3.newQuicServerCodecBuilder()
                .sslContext(QuicSslContextBuilder.buildForServerWithSni(contexts::forQuic))
                .tokenHandler(new RetryTokens(random, loop::tick, loop.meter().clients()::mayShakeHands))
                .maxIdleTimeout(limits.keepAliveSeconds(), TimeUnit.SECONDS)
                .initialMaxData(2L * STREAM_WINDOW_BYTES)
                .initialMaxStreamDataBidirectionalRemote(STREAM_WINDOW_BYTES)
                .initialMaxStreamsBidirectional(limits.maxStreams())
                .handler(new ChannelInitializer<QuicChannel>() {
                    @Override
                    protected void initChannel(QuicChannel channel) {
                        InetSocketAddress from =
                                (InetSocketAddress) Objects.requireNonNull(channel.remoteSocketAddress());
                        if (connections.admit(channel, loop, from.getAddress())) {
                            serve(channel, loop, new ClientConnection(from, true));
                        }
                    }
                })
                .build();
        return new Bootstrap()
                .group(loop.eventLoop())
                .channel(type)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .handler(codec);
    }

    private static void serve(QuicChannel channel, RouterLoop loop, ClientConnection client) {
        Connection connection = new Connection(loop);
        ChannelHandler streams = new ChannelInitializer<QuicStreamChannel>() {
            @Override
            protected void initChannel(QuicStreamChannel stream) {
                connection.count(1);
                stream.closeFuture().addListener(_ -> connection.count(-1));
                stream.pipeline().addLast(new Http3Stream(loop, client, stream).handler());
            }
        };
        Http3Settings settings =
                new Http3Settings().maxFieldSectionSize(2L * loop.limits().maxHeadBytes());
        channel.pipeline()
                .addLast(new Http3ServerConnectionHandler(
                        streams, null, null, new DefaultHttp3SettingsFrame(settings), true))
                .addLast(connection);
    }

    /**
     * Closes a connection without requests, which pings would otherwise keep alive, and notifies the client when the
     * router stops.
     */
    private static final class Connection extends SweptHandler {
        private final RouterLoop loop;
        private int streams;
        private int idleSinceTick;
        private boolean used;

        Connection(RouterLoop loop) {
            this.loop = loop;
            idleSinceTick = loop.tick();
        }

        void count(int difference) {
            streams += difference;
            used = true;
            idleSinceTick = loop.tick();
        }

        @Override
        public void handlerAdded(ChannelHandlerContext added) {
            super.handlerAdded(added);
            loop.roster().add(this);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext removed) {
            loop.roster().remove(this);
        }

        @Override
        void sweep(int tick) {
            QuicChannel channel = (QuicChannel) context().channel();
            int timeoutSeconds = channel.isActive()
                    ? loop.idleTimeoutSeconds(used)
                    : loop.limits().handshakeSeconds();
            if (streams == 0 && tick - idleSinceTick >= timeoutSeconds) {
                var _ = channel.close(true, Http3ErrorCode.H3_NO_ERROR.code(), Unpooled.EMPTY_BUFFER);
            }
        }
    }
}
