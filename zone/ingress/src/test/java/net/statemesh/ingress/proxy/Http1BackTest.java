// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.Routes;
import org.junit.jupiter.api.Test;

class Http1BackTest {
    /** The kernel's timeout would close the connection of a replica that is too busy to read an upload for ten seconds. */
    @Test
    void kernelTimeoutIsSuspendedForLargeRequestsOnly() throws IOException {
        EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        try (ServerSocket replica = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RouterLoop loop = new RouterLoop(
                    group.next(),
                    EpollSocketChannel.class,
                    Limits.DEFAULTS,
                    () -> Routes.NONE,
                    new ReplicaStates(),
                    new AccessLog(null, 1, InstantSource.system()),
                    1);
            Http1Back back = new Http1Back(loop, loop.pool(new Endpoint("127.0.0.1", replica.getLocalPort(), "web")));
            EpollSocketChannel channel = (EpollSocketChannel) loop.backBootstrap()
                    .handler(back)
                    .connect(replica.getLocalSocketAddress())
                    .syncUninterruptibly()
                    .channel();
            List<Integer> timeouts = new ArrayList<>();

            for (int bytes : List.of(100, 1 << 20, 100)) {
                group.submit(() -> {
                            back.start(null, Unpooled.wrappedBuffer(new byte[bytes]), false);
                            timeouts.add(channel.config().getTcpUserTimeout());
                        })
                        .syncUninterruptibly();
            }

            assertThat(timeouts).containsExactly(10_000, 0, 10_000);
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }
}
