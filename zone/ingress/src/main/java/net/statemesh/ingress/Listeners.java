// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.ingress.proxy.DatagramListener;
import net.statemesh.ingress.proxy.FrontInitializer;

/**
 * The router's listening sockets. One thread opens and closes them, which blocks. Any thread may call
 * {@link #answerFrom}.
 */
final class Listeners {
    static final int BACKLOG = 4096;

    private final EventLoopGroup group;
    private final Class<? extends ServerChannel> type;
    private final boolean sharesPorts;
    private final List<Channel> open = new ArrayList<>();
    private final List<DatagramListener> datagrams = new CopyOnWriteArrayList<>();

    Listeners(EventLoopGroup group, Class<? extends ServerChannel> type, boolean sharesPorts) {
        this.group = group;
        this.type = type;
        this.sharesPorts = sharesPorts;
    }

    ChannelOption<Boolean> reusePort() {
        return AbstractNioChannel.class.isAssignableFrom(type)
                ? NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT)
                : UnixChannelOption.SO_REUSEPORT;
    }

    /** Starts to bind a TCP listener, which the caller must close. Any thread may call it. */
    ChannelFuture bind(InetSocketAddress address, FrontInitializer initializer) {
        return new ServerBootstrap()
                .group(group)
                .channel(type)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(reusePort(), sharesPorts)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(initializer)
                .bind(address);
    }

    /** Opens a TCP listener. If the port is taken, {@code SM-INGRESS-002} names the process. */
    InetSocketAddress open(InetSocketAddress address, FrontInitializer initializer) {
        ChannelFuture bound = bind(address, initializer).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw failure(address, bound.cause());
        }
        open.add(bound.channel());
        return (InetSocketAddress) bound.channel().localAddress();
    }

    /** Opens a UDP socket. It stays open until its event loop shuts down, so that requests in flight can finish. */
    InetSocketAddress open(InetSocketAddress address, Supplier<Bootstrap> sockets) {
        DatagramListener listener = new DatagramListener(sockets, address);
        ChannelFuture bound = listener.bound().awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw failure(address, bound.cause());
        }
        datagrams.add(listener);
        return (InetSocketAddress) bound.channel().localAddress();
    }

    void answerFrom(Set<InetAddress> addresses) {
        datagrams.forEach(listener -> listener.answerFrom(addresses));
    }

    /** Fails early with the same errors as {@link #open}, without accepting clients. */
    void requireFree(InetSocketAddress address) {
        // Bind without listening, because a client that connected now would be reset.
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.setOption(StandardSocketOptions.SO_REUSEPORT, sharesPorts);
            probe.bind(address);
        } catch (IOException e) {
            throw failure(address, e);
        }
    }

    private static StateMeshException failure(InetSocketAddress address, Throwable cause) {
        int port = address.getPort();
        boolean taken = String.valueOf(cause.getMessage()).contains("in use");
        if (!taken) {
            return new StateMeshException(
                    IngressErrors.NO_LISTENER,
                    "the router cannot listen on port %d of %s"
                            .formatted(port, address.getAddress().getHostAddress()),
                    List.of(String.valueOf(cause.getMessage())),
                    List.of("check that the address belongs to this machine and that the port may be used"),
                    cause);
        }
        String holder = PortHolder.find(port).orElse("another process");
        return new StateMeshException(
                IngressErrors.PORT_TAKEN,
                "port %d is taken by %s".formatted(port, holder),
                List.of(String.valueOf(cause.getMessage())),
                List.of("stop that process, or choose another port (statemesh up --https-port, --http-port)"),
                cause);
    }

    /** Closes the TCP listeners after accepting the connections that the kernel has already established. */
    void close() {
        AcceptQueueDrain.hold(open);
        open.forEach(channel -> channel.close().awaitUninterruptibly());
        open.clear();
    }
}
