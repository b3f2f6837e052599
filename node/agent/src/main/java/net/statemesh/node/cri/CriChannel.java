// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The gRPC channel to the socket of containerd, or of a CSI driver, together with the event loop it runs on. */
public final class CriChannel implements AutoCloseable {
    private static final int MAX_MESSAGE_BYTES = 16 << 20;
    private static final long CLOSE_MILLIS = 2_000;

    private final EventLoopGroup eventLoop;
    private final ManagedChannel channel;

    private CriChannel(EventLoopGroup eventLoop, ManagedChannel channel) {
        this.eventLoop = eventLoop;
        this.channel = channel;
    }

    /** Creates the channel, which connects on the first call and reconnects after the server restarts. */
    public static CriChannel open(Path socket) {
        Executor callbacks = command -> Thread.ofVirtual().name("cri-callback").start(command);
        EventLoopGroup eventLoop = new MultiThreadIoEventLoopGroup(
                1, Thread.ofPlatform().daemon().name("cri").factory(), EpollIoHandler.newFactory());
        ManagedChannel channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollDomainSocketChannel.class)
                .eventLoopGroup(eventLoop)
                .overrideAuthority("localhost")
                .usePlaintext()
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .executor(callbacks)
                .build();
        return new CriChannel(eventLoop, channel);
    }

    public ManagedChannel channel() {
        return channel;
    }

    /** Returns a channel for containerd's own services, which need the namespace of CRI's objects. */
    Channel inCriNamespace() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("containerd-namespace", Metadata.ASCII_STRING_MARSHALLER), "k8s.io");
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Skips the current reconnection backoff. */
    public void connectNow() {
        channel.resetConnectBackoff();
    }

    /** Makes the next call connect again, instead of failing until the backoff has passed. */
    public void forgetFailure() {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.enterIdle();
        }
    }

    /** Returns whether the gRPC call that this thread serves was cancelled, which fails all calls that it makes. */
    public static boolean isCallerGone() {
        return Context.current().isCancelled();
    }

    @Override
    public void close() {
        try {
            channel.shutdownNow();
            channel.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            eventLoop.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly(CLOSE_MILLIS);
        }
    }
}
