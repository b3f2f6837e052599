// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.ingress.proxy.DatagramListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine with several addresses; loopback has as many as a test needs. */
@Timeout(60)
class DatagramListenerTest {
    private static final InetAddress SECOND = InetAddress.ofLiteral("127.0.0.2");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void answerComesFromTheAddressThatWasAskedAndThePortStaysOnesOwn(boolean epoll) throws IOException {
        Natives natives = new Natives(epoll, false);
        EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, natives.io());
        Supplier<Bootstrap> echoes = () ->
                new Bootstrap().group(group).channel(natives.datagramType()).handler(new Echo());
        try (DatagramListener listener = new DatagramListener(echoes, new InetSocketAddress(0))) {
            InetSocketAddress local = (InetSocketAddress)
                    listener.bound().syncUninterruptibly().channel().localAddress();
            assertThat(answerer(local.getPort())).isEqualTo("127.0.0.1");

            listener.answerFrom(Set.of(SECOND));

            await().until(() -> answerer(local.getPort()).equals("127.0.0.2"));
            try (DatagramListener other = new DatagramListener(echoes, local)) {
                assertThat(other.bound().awaitUninterruptibly().cause()).hasMessageContaining("in use");
            }
        } finally {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    private static String answerer(int port) throws IOException {
        try (DatagramSocket client = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"))) {
            var datagram = new java.net.DatagramPacket(new byte[1], 1, SECOND, port);
            client.setSoTimeout(20_000);
            client.send(datagram);
            client.receive(datagram);
            return datagram.getAddress().getHostAddress();
        }
    }

    private static final class Echo extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            DatagramPacket packet = (DatagramPacket) message;
            var _ = ctx.writeAndFlush(new DatagramPacket(packet.content(), packet.sender()));
        }
    }

    @Test
    void onlyAddressOfItsFamilyNeedsNoSocket() {
        Stream<InetAddress> all = Stream.of("127.0.0.1", "192.0.2.1", "192.0.2.2", "::1", "fe80::1", "2001:db8::1")
                .map(InetAddress::ofLiteral);

        assertThat(MachineAddresses.ambiguous(all))
                .extracting(InetAddress::getHostAddress)
                .containsExactlyInAnyOrder("192.0.2.1", "192.0.2.2");
    }
}
