// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntroductionTest {
    private static final InetSocketAddress CLIENT = new InetSocketAddress("198.51.100.7", 40_000);

    @Test
    void namesClientAndPortAsTheKernelsProgramReadsThem() {
        DatagramPacket said = Introduction.of(CLIENT, new InetSocketAddress("10.77.1.10", 7777));

        assertThat(said.recipient()).isEqualTo(new InetSocketAddress("10.77.1.10", 9));
        assertThat(ByteBufUtil.hexDump(said.content())).isEqualTo("534d4331" + "c6336407" + "9c40" + "1e61");
    }

    @Test
    void onlyAtItsOwnPortCanAClientImitateIt() {
        InetSocketAddress game = new InetSocketAddress("10.77.1.10", 7777);
        DatagramPacket said = Introduction.of(CLIENT, game);

        assertThat(Introduction.isImitatedBy(said.content(), said.recipient())).isTrue();
        assertThat(Introduction.isImitatedBy(said.content(), game)).isFalse();
        assertThat(Introduction.isImitatedBy(Unpooled.wrappedBuffer(new byte[102]), said.recipient()))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"198.51.100.7,true", "192.168.1.5,true", "127.0.0.1,false", "2001:db8::1,false"})
    void clientsThatAPodCanSee(String address, boolean can) {
        assertThat(Introduction.canBeMadeOf(new InetSocketAddress(address, 1))).isEqualTo(can);
    }
}
