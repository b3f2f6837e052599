// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Serves HTTP/1.1 on connections that its owner has accepted. The router in front of it speaks the other versions. */
public final class HttpServer implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 768;
    private static final int MAX_HEAD_BYTES = 32 << 10;

    /** Longer than the router keeps an idle connection, so that it never reuses one that is being closed. */
    private static final int IDLE_SECONDS = 60;

    /** Serves one request, and may block. Its thread is interrupted when the client disconnects. */
    @FunctionalInterface
    public interface Handler {
        void serve(Exchange exchange) throws IOException, InterruptedException;
    }

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("console", true), NioIoHandler.newFactory());
    private final ChannelGroup open = new DefaultChannelGroup(loop.next(), true);
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final Uploads uploads = new Uploads();
    private final Optional<SSLContext> tls;
    private final Handler handler;

    public HttpServer(Optional<SSLContext> tls, Handler handler) {
        this.tls = tls;
        this.handler = handler;
    }

    public void adopt(SocketChannel socket) throws IOException {
        if (!connections.tryAcquire()) {
            socket.close();
            return;
        }
        Channel channel = new NioSocketChannel(socket);
        tls.ifPresent(context -> {
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            channel.pipeline().addLast(new SslHandler(engine));
        });
        channel.pipeline()
                .addLast(
                        new IdleStateHandler(0, 0, IDLE_SECONDS),
                        new HttpServerCodec(new HttpDecoderConfig()
                                .setMaxInitialLineLength(MAX_HEAD_BYTES)
                                .setMaxHeaderSize(MAX_HEAD_BYTES)),
                        new Connection(handler, uploads, connections::release));
        var _ = loop.register(channel);
        open.add(channel);
    }

    @Override
    public void close() {
        open.close().awaitUninterruptibly();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
