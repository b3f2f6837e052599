// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A UDP port that replies from the address to which the client sent. On a wildcard socket the kernel chooses the
 * source, and clients drop replies from an unexpected one. A wildcard listener therefore adds a socket for each address
 * given to {@link #answerFrom}.
 */
public final class DatagramListener implements AutoCloseable {
    private final Supplier<Bootstrap> sockets;
    private final ChannelFuture first;
    private final Map<InetAddress, ChannelFuture> perAddress = new HashMap<>();
    private Set<InetAddress> wanted = Set.of();
    private boolean isClosed;

    /** Each bootstrap from {@code sockets} must have its own handler. */
    public DatagramListener(Supplier<Bootstrap> sockets, InetSocketAddress address) {
        this.sockets = sockets;
        first = sockets.get().bind(address);
    }

    /** The future fails if the port is taken. */
    public ChannelFuture bound() {
        return first;
    }

    /** Sets the addresses that get their own socket, without blocking. A failed bind is retried by the next call. */
    public synchronized void answerFrom(Set<InetAddress> addresses) {
        wanted = isClosed ? Set.of() : addresses;
        first.addListener(_ -> follow());
    }

    private synchronized void follow() {
        perAddress.entrySet().removeIf(each -> {
            boolean goes = each.getValue().cause() != null || !wanted.contains(each.getKey());
            if (goes) {
                var _ = each.getValue().channel().close();
            }
            return goes;
        });
        Channel channel = first.channel();
        if (!wanted.isEmpty()
                && channel.isActive()
                && channel.localAddress() instanceof InetSocketAddress local
                && local.getAddress().isAnyLocalAddress()) {
            ChannelOption<Boolean> shared = channel instanceof AbstractNioChannel
                    ? NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT)
                    : UnixChannelOption.SO_REUSEPORT;
            // Set this only after binding, or two routers could silently share the port.
            channel.config().setOption(shared, true);
            for (InetAddress address : wanted) {
                perAddress.computeIfAbsent(
                        address, _ -> sockets.get().option(shared, true).bind(address, local.getPort()));
            }
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        wanted = Set.of();
        follow();
        var _ = first.channel().close();
    }
}
