// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import net.statemesh.ingress.limit.ClientRates;
import net.statemesh.ingress.limit.Meter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class QuarantiningLoopsTest {
    @Test
    void floodingClientSharesNoEventLoopWithOthers() throws Exception {
        InetAddress regular = InetAddress.ofLiteral("127.0.0.1");
        InetAddress flooder = InetAddress.ofLiteral("127.0.0.2");
        Natives natives = Natives.found();
        QuarantiningLoops loops = new QuarantiningLoops(2, natives.io(), flooder::equals);
        BlockingQueue<EventLoop> chosen = new LinkedBlockingQueue<>();
        try {
            Channel listener = new ServerBootstrap()
                    .group(loops)
                    .channel(natives.frontType())
                    .childHandler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            chosen.add(channel.eventLoop());
                        }
                    })
                    .bind(regular, 0)
                    .sync()
                    .channel();
            int port = ((InetSocketAddress) listener.localAddress()).getPort();
            Set<EventLoop> ofFlooder = new HashSet<>();
            Set<EventLoop> ofOthers = new HashSet<>(Set.of(listener.eventLoop()));
            for (int i = 0; i < 8; i++) {
                try (Socket _ = new Socket(regular, port, i < 4 ? flooder : regular, 0)) {
                    (i < 4 ? ofFlooder : ofOthers).add(chosen.take());
                }
            }

            assertThat(ofFlooder).hasSize(1);
            assertThat(ofOthers).hasSize(2).doesNotContainAnyElementsOf(ofFlooder);
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
        }
    }

    @Test
    void clientFloodsOnlyWhileItExceedsARate() {
        ManualClock clock = new ManualClock();
        ClientRates rates = Meter.of(clock, 1).clients();
        InetAddress office = InetAddress.ofLiteral("192.0.2.1");
        InetAddress flooder = InetAddress.ofLiteral("192.0.2.2");
        for (int i = 0; i < 5000; i++) {
            clock.advance(Duration.ofMillis(10));
            assertThat(rates.mayConnect(office) && rates.mayShakeHands(office)).isTrue();
            if (rates.mayShakeHands(flooder)) {
                rates.leftHandshake(flooder);
            }
        }
        assertThat(rates.isFlooding(office)).isFalse();
        assertThat(rates.isFlooding(flooder)).isTrue();

        clock.advance(Duration.ofSeconds(6));
        assertThat(rates.isFlooding(flooder)).isFalse();
    }
}
