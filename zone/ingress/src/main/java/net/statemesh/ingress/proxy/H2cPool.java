// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.tls.BackendContexts;
import org.jspecify.annotations.Nullable;

/**
 * One event loop's HTTP/2 connections to one replica, with prior knowledge (RFC 9113, 3.3) or over TLS. A stream uses
 * the first connection with spare capacity. Otherwise it waits while another connection is opened, up to a limit.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures complete the returned promise
final class H2cPool {
    private static final int STREAM_WINDOW_BYTES = 256 << 10;
    private static final int MAX_CONNECTIONS = 16;
    private static final int MAX_WAITING = 1024;

    private final RouterLoop loop;
    private final InetSocketAddress address;
    private final Endpoint.@Nullable Transport transport;
    private final List<H2cConnection> connections = new ArrayList<>(1);
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(1);
    private boolean connecting;

    private record Waiting(ChannelHandler handler, Promise<Http2StreamChannel> opened) {}

    H2cPool(RouterLoop loop, InetSocketAddress address, Endpoint.@Nullable Transport transport) {
        this.transport = transport;
        this.loop = loop;
        this.address = address;
    }

    /** Opens a stream once a connection has capacity. Returns null if the queue is full. */
    @Nullable
    Future<Http2StreamChannel> open(ChannelHandler handler) {
        if (waiting.size() == MAX_WAITING) {
            return null;
        }
        Promise<Http2StreamChannel> opened = loop.eventLoop().newPromise();
        waiting.add(new Waiting(handler, opened));
        serve();
        return opened;
    }

    private void serve() {
        while (!waiting.isEmpty()) {
            H2cConnection free = withCapacity();
            if (free == null) {
                if (!connecting && connections.size() < MAX_CONNECTIONS) {
                    connect();
                }
                return;
            }
            Waiting next = waiting.remove();
            free.open(next.handler(), next.opened());
        }
    }

    private @Nullable H2cConnection withCapacity() {
        for (H2cConnection connection : connections) {
            if (connection.hasCapacity()) {
                return connection;
            }
        }
        return null;
    }

    private void connect() {
        connecting = true;
        loop.backBootstrap()
                .handler(new Http2ClientInitializer())
                .connect(address)
                .addListener(done -> {
                    if (!done.isSuccess()) {
                        connectFailed(done.cause());
                    }
                });
    }

    /** Adds a connection once the replica's SETTINGS have arrived. */
    void ready(H2cConnection connection) {
        connecting = false;
        connections.add(connection);
        serve();
    }

    void capacityFreed() {
        serve();
    }

    /** Removes a connection that accepts no new streams. */
    void left(H2cConnection connection) {
        if (connections.remove(connection)) {
            serve();
        } else if (!connection.wasReady()) {
            connectFailed(new ClosedChannelException());
        }
    }

    private void connectFailed(Throwable cause) {
        connecting = false;
        // Remaining connections will free capacity as their streams finish.
        if (connections.isEmpty()) {
            refuseWaiting(cause);
        }
    }

    private void refuseWaiting(Throwable cause) {
        List<Waiting> refused = List.copyOf(waiting);
        waiting.clear();
        refused.forEach(each -> each.opened().setFailure(cause));
    }

    /** Fails the waiting streams and closes the connections gracefully. */
    void close() {
        List<H2cConnection> leaving = List.copyOf(connections);
        connections.clear();
        // the codec sends GOAWAY and waits for open streams
        leaving.forEach(SweptHandler::closeChannel);
        refuseWaiting(new ClosedChannelException());
    }

    private final class Http2ClientInitializer extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel channel) {
            if (transport != null && transport.tls()) {
                channel.pipeline().addLast(BackendContexts.handler(transport.verified(), true, channel.alloc()));
            }
            channel.pipeline()
                    .addLast(Http2FrameCodecBuilder.forClient()
                            .initialSettings(Http2Settings.defaultSettings()
                                    .pushEnabled(false)
                                    .initialWindowSize(STREAM_WINDOW_BYTES)
                                    .maxHeaderListSize(loop.limits().maxHeadBytes()))
                            .build())
                    .addLast(new Http2MultiplexHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel pushed) {
                            // Push is disabled, so close any pushed stream.
                            pushed.unsafe().closeForcibly();
                        }
                    }))
                    .addLast(new H2cConnection(loop, H2cPool.this));
        }
    }
}
