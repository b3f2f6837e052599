// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.opening;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyHeaderTest {
    private static final ProxyHeader OWN = of("10.0.0.1", "10.0.0.2");
    private static final String V2 = "0d0a0d0a000d0a515549540a";

    private static ProxyHeader of(String client, String server) {
        return new ProxyHeader(
                new InetSocketAddress(InetAddress.ofLiteral(client), 65_535),
                new InetSocketAddress(InetAddress.ofLiteral(server), 443));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, 192.0.2.2", "2001:db8::1, 2001:db8:ffff:ffff:ffff:ffff:ffff:ffff"})
    void whatIsWrittenIsReadOnceItIsWholeAndNothingBehindIt(String client, String server) throws ProtocolException {
        ProxyHeader header = of(client, server);
        for (ByteBuf bytes : List.of(header.v1(), header.v2(false))) {
            for (int length = 0; length < bytes.readableBytes(); length++) {
                assertThat(ProxyHeader.read(bytes.slice(0, length), OWN)).isNull();
            }
            ByteBuf more = Unpooled.buffer().writeBytes(bytes).writeByte(22);
            assertThat(ProxyHeader.read(more, OWN)).isEqualTo(header);
            assertThat(more.readableBytes()).isOne();
        }
    }

    @Test
    void fieldsOfCloudsAreSkippedAndAHealthCheckIsTheBalancerItself() throws ProtocolException {
        ByteBuf withField =
                Unpooled.wrappedBuffer(HexFormat.of().parseHex(V2 + "21110011c0000201c0000202ffff01bb" + "ea00020102"));
        assertThat(ProxyHeader.read(withField, OWN)).isEqualTo(of("192.0.2.1", "192.0.2.2"));
        assertThat(withField.isReadable()).isFalse();

        assertThat(ProxyHeader.read(Unpooled.wrappedBuffer(HexFormat.of().parseHex(V2 + "20000000")), OWN))
                .isEqualTo(OWN);
        assertThat(ProxyHeader.read(Unpooled.copiedBuffer("PROXY UNKNOWN\r\n", StandardCharsets.US_ASCII), OWN))
                .isEqualTo(OWN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET",
                "PROXY TCP4 localhost 1.1.1.1 1 1\r\n",
                "PROXY TCP4 1.1.1.1 1.1.1.1 65536 1\r\n",
                "PROXY TCP4 1.1.1.1\r\n",
                "\r\n\r\n\0\r\nQUIT\n\041\021\0\1x"
            })
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> ProxyHeader.read(Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1), OWN))
                .isInstanceOf(ProtocolException.class);
    }
}
