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
 * A UDP port whose answers come from the address that was asked. Of a socket for all addresses they come from the one that the kernel
 * likes, and clients drop them; so each address gets a socket of its own beside it.
 */
public final class DatagramListener implements AutoCloseable {
    private final Supplier<Bootstrap> sockets;
    private final ChannelFuture first;
    private final Map<InetAddress, ChannelFuture> beside = new HashMap<>();
    private Set<InetAddress> wanted = Set.of();
    private boolean isClosed;

    /** @param sockets each with a handler of its own */
    public DatagramListener(Supplier<Bootstrap> sockets, InetSocketAddress address) {
        this.sockets = sockets;
        first = sockets.get().bind(address);
    }

    /** Fails where somebody else has the port. */
    public ChannelFuture bound() {
        return first;
    }

    /** These are the machine's now; one that cannot be bound yet is tried again the next time. Does not block. */
    public synchronized void answerFrom(Set<InetAddress> addresses) {
        wanted = isClosed ? Set.of() : addresses;
        first.addListener(_ -> follow());
    }

    private synchronized void follow() {
        beside.entrySet().removeIf(each -> {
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
            // not before it is bound: two routers would share the port without a word
            channel.config().setOption(shared, true);
            for (InetAddress address : wanted) {
                beside.computeIfAbsent(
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
