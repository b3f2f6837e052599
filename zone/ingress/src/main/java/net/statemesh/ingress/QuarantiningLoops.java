// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The router's event loops, with an extra one for new connections of flooding clients. Their handshakes and rejections
 * then use at most one CPU, and no other client's request waits behind them.
 */
final class QuarantiningLoops extends MultiThreadIoEventLoopGroup {
    private final List<IoEventLoop> regular = new ArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();
    private final IoEventLoop quarantine;
    private final Predicate<InetAddress> isFlooding;

    QuarantiningLoops(int regularLoops, IoHandlerFactory io, Predicate<InetAddress> isFlooding) {
        super(regularLoops + 1, io);
        this.isFlooding = isFlooding;
        forEach(loop -> regular.add((IoEventLoop) loop));
        quarantine = regular.removeLast();
    }

    boolean isQuarantine(EventLoop loop) {
        return quarantine.equals(loop);
    }

    @Override
    public IoEventLoop next() {
        return regular.get(Math.floorMod(turn.getAndIncrement(), regular.size()));
    }

    @Override
    @SuppressWarnings("deprecation") // ServerBootstrap registers accepted connections with this method
    public ChannelFuture register(Channel channel) {
        boolean floods = channel.parent() != null
                && channel.remoteAddress() instanceof InetSocketAddress client
                && isFlooding.test(client.getAddress());
        return (floods ? quarantine : next()).register(channel);
    }
}
