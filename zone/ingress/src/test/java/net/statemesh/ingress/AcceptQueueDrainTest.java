// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AcceptQueueDrainTest {
    private static final int GREETING = 42;
    private static final int CLIENTS = 20;
    /** How long the event loop runs tasks between two polls of its sockets. */
    private static final long TASK_MILLIS = 50;

    /** Says something to everybody who is let in. */
    private static final class Greeting extends ChannelInboundHandlerAdapter {
        @Override
        public boolean isSharable() {
            return true;
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            ChannelFuture _ = ctx.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {GREETING}));
        }
    }

    /** Keeps a task queued, so that the event loop polls its sockets as rarely as it can. */
    private static void occupy(EventLoopGroup group, Channel listener) {
        if (listener.isOpen()) {
            group.execute(() -> occupy(group, listener));
        }
    }

    @Test
    void aBusyEventLoopServesEveryQueuedConnectionBeforeTheListenerCloses() throws Exception {
        EventLoopGroup group = new SingleThreadIoEventLoop(
                null,
                Thread.ofPlatform().factory(),
                EpollIoHandler.newFactory(),
                Integer.MAX_VALUE,
                RejectedExecutionHandlers.reject(),
                TASK_MILLIS);
        List<Socket> clients = new ArrayList<>();
        try {
            Channel listener = new ServerBootstrap()
                    .group(group)
                    .channel(EpollServerSocketChannel.class)
                    .childHandler(new Greeting())
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            InetSocketAddress address = (InetSocketAddress) listener.localAddress();
            // The loop itself connects the clients, so that it cannot accept any of them meanwhile.
            group.submit(() -> {
                        while (clients.size() < CLIENTS) {
                            clients.add(new Socket(address.getAddress(), address.getPort()));
                        }
                        occupy(group, listener);
                        return clients;
                    })
                    .sync();

            AcceptQueueDrain.hold(List.of(listener));
            listener.close().sync();

            for (Socket client : clients) {
                assertThat(client.getInputStream().read()).isEqualTo(GREETING);
            }
            assertThatThrownBy(() -> new Socket().connect(address)).isInstanceOf(ConnectException.class);
        } finally {
            group.shutdownGracefully().syncUninterruptibly();
            for (Socket client : clients) {
                client.close();
            }
        }
    }
}
