// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.util.concurrent.Future;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AcceptQueueDrainTest {
    private static final int GREETING = 42;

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

    @Test
    void whoeverTheKernelLetInBeforeTheListenerClosedIsServed() throws Exception {
        EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        try (Socket client = new Socket()) {
            Channel listener = new ServerBootstrap()
                    .group(group)
                    .channel(EpollServerSocketChannel.class)
                    .childHandler(new Greeting())
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            InetSocketAddress address = (InetSocketAddress) listener.localAddress();
            CountDownLatch busy = new CountDownLatch(1);
            Future<?> _ = group.next().submit(() -> {
                busy.await();
                return true;
            });
            client.connect(address);
            Thread closing = Thread.ofPlatform().start(() -> {
                AcceptQueueDrain.hold(List.of(listener));
                listener.close().awaitUninterruptibly();
            });
            await().until(() -> closing.getState() == Thread.State.WAITING);
            busy.countDown();
            assertThat(client.getInputStream().read()).isEqualTo(GREETING);
            closing.join();
            assertThatThrownBy(() -> new Socket().connect(address)).isInstanceOf(ConnectException.class);
        } finally {
            group.shutdownGracefully().syncUninterruptibly();
        }
    }
}
