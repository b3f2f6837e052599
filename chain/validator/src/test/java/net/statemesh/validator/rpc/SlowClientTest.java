// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Connections in a time of their own. */
class SlowClientTest {
    private static final int LATE_SECONDS = PendingRequestBytes.REQUEST_SECONDS + 1;
    private static final int HOURS = 3;
    private static final byte[] MASKED_PING = {(byte) 0x89, (byte) 0x80, 1, 2, 3, 4};
    private static final byte[] HALF_A_MESSAGE = {(byte) 0x81, (byte) 0x85, 1, 2, 3, 4, 5};

    private RpcServer server;
    private EmbeddedChannel connection;

    @BeforeEach
    void connect() throws Exception {
        SmallChain chain = new SmallChain(Map.of());
        server = new RpcServer(chain.dispatcher, chain, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        connection = new EmbeddedChannel();
        connection.freezeTime();
        server.prepare(connection);
    }

    @AfterEach
    void close() {
        connection.finishAndReleaseAll();
        server.close();
    }

    private void send(byte[] bytes) {
        connection.writeInbound(Unpooled.copiedBuffer(bytes));
    }

    private void send(String text) {
        send(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void pass(int seconds) {
        connection.advanceTimeBy(seconds, TimeUnit.SECONDS);
        connection.runScheduledPendingTasks();
    }

    private String heard() {
        StringBuilder all = new StringBuilder();
        for (ByteBuf part = connection.readOutbound(); part != null; part = connection.readOutbound()) {
            all.append(part.toString(StandardCharsets.US_ASCII));
            part.release();
        }
        return all.toString();
    }

    @Test
    void halfARequestEndsWithAnErrorThatNamesTheTime() {
        send("POST / HTTP/1.1\r\nContent-Length: 100\r\n\r\n{");
        pass(LATE_SECONDS - 2);
        assertThat(connection.isOpen()).isTrue();
        send("\"id\"");
        pass(2);
        assertThat(heard()).startsWith("HTTP/1.1 408").contains("within 60 s");
        assertThat(connection.isOpen()).isFalse();
        assertThat(server.unansweredBytes()).isZero();
    }

    @Test
    void webSocketStaysWhileItAnswersPings() {
        List<String> upgrade = List.of(
                "GET / HTTP/1.1",
                "Host: test",
                "Upgrade: websocket",
                "Connection: Upgrade",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                "Sec-WebSocket-Version: 13");
        send(String.join("\r\n", upgrade) + "\r\n\r\n");
        assertThat(heard()).startsWith("HTTP/1.1 101");
        for (int hour = 0; hour < HOURS; hour++) {
            pass(3_600);
            send(MASKED_PING);
        }
        pass(LATE_SECONDS);
        assertThat(connection.isOpen()).isTrue();
        send(HALF_A_MESSAGE);
        pass(LATE_SECONDS);
        assertThat(connection.isOpen()).isFalse();
    }
}
