// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
import net.statemesh.machine.FreePorts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What arrives on the wire, whole or not. */
@Timeout(60)
class RpcServerTest {
    private static final int MANY = 50;

    private SmallChain chain;
    private RpcServer server;

    @BeforeEach
    void start() throws Exception {
        chain = new SmallChain(Programs.all());
        server = new RpcServer(chain.dispatcher, chain, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void closeEndsIdleConnectionsAndReleasesThePort() throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
        for (int i = 0; i < MANY; i++) {
            try (Socket idle = connect()) {
                idle.setSoTimeout(20_000);
                idle.getOutputStream().write(post(request(i, "eth_getBlockByNumber")));
                assertThat(read(idle, 1)).startsWith("HTTP/1.1 200");

                server.close();
                server = new RpcServer(chain.dispatcher, chain, address);

                // This times out if the connection is still open.
                idle.getInputStream().readAllBytes();
            }
        }
    }

    private Socket connect() throws IOException {
        return new Socket(server.address().getAddress(), server.address().getPort());
    }

    private static byte[] post(String body) {
        return ("POST / HTTP/1.1\r\nHost: test\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String request(int id, String method) {
        return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":[\"latest\",true]}";
    }

    /** Reads until there are so many answers, or the end. */
    private static String read(Socket socket, int answers) throws IOException {
        InputStream in = socket.getInputStream();
        StringBuilder text = new StringBuilder();
        byte[] buffer = new byte[1 << 16];
        while (text.toString().split("\"jsonrpc\"", -1).length <= answers) {
            int count = in.read(buffer);
            if (count < 0) {
                break;
            }
            text.append(new String(buffer, 0, count, StandardCharsets.UTF_8));
        }
        return text.toString();
    }

    @Test
    void requestsThatCameTogetherAreAnsweredInTheirOrder() throws Exception {
        try (Socket socket = connect()) {
            StringBuilder all = new StringBuilder();
            for (int id = 0; id < MANY; id++) {
                String method = id % 2 == 0 ? "eth_getBlockByNumber" : "eth_chainId";
                all.append(new String(post(request(id, method)), StandardCharsets.UTF_8));
            }
            socket.getOutputStream().write(all.toString().getBytes(StandardCharsets.UTF_8));
            assertThat(Pattern.compile("\"id\":(\\d+)")
                            .matcher(read(socket, MANY))
                            .results()
                            .map(match -> Integer.valueOf(match.group(1))))
                    .hasSize(MANY)
                    .isSorted();
        }
    }

    @Test
    void tooLargeRequestIsToldTheLimitAndTheNodeGoesOn() throws Exception {
        try (Socket socket = connect()) {
            String head = "POST / HTTP/1.1\r\nHost: test\r\nContent-Length: " + (RpcServer.MAX_REQUEST_BYTES + 1L);
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            byte[] part = new byte[1 << 20];
            for (int i = 0; i < RpcServer.MAX_REQUEST_BYTES / part.length; i++) {
                socket.getOutputStream().write(part);
            }
            assertThat(read(socket, 1)).startsWith("HTTP/1.1 413").contains("at most " + RpcServer.MAX_REQUEST_BYTES);
        }
        try (Socket socket = connect()) {
            socket.getOutputStream().write(post(request(1, "eth_chainId")));
            assertThat(read(socket, 1)).contains("\"result\":\"0x7\"");
        }
    }

    @Test
    void garbageIsNoRequest() throws Exception {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(new byte[] {0x16, 0x03, 0x01, 0x02, 0, 1, 0, 1, '\r', '\n', '\r', '\n'});
            assertThat(read(socket, 1)).startsWith("HTTP/1.1 400").contains("invalid HTTP request");
        }
    }

    @Test
    void halfRequestsTakeNoMoreThanTheirShareAndGiveItBack() throws Exception {
        Budget budget = new Budget(100);
        assertThat(budget.take(60)).isTrue();
        assertThat(budget.take(60)).isFalse();
        budget.give(60);
        assertThat(budget.take(100)).isTrue();
        try (Socket socket = connect()) {
            socket.getOutputStream()
                    .write("POST / HTTP/1.1\r\nContent-Length: 999\r\n\r\n{".getBytes(StandardCharsets.UTF_8));
            Awaitility.await().until(() -> server.unansweredBytes() > 0);
        }
        Awaitility.await().until(() -> server.unansweredBytes() == 0 && server.connections() == 0);
    }

    @Test
    void webSocketTakesRequestsInPartsAndTellsNews() throws Exception {
        Messages messages = new Messages();
        try (HttpClient http = HttpClient.newHttpClient()) {
            WebSocket socket = http.newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + server.address().getPort()), messages)
                    .join();
            String subscribe = "{\"id\":1,\"method\":\"eth_subscribe\",\"params\":[\"logs\"]}";
            socket.sendText(subscribe.substring(0, 20), false).join();
            socket.sendText(subscribe.substring(20), true).join();
            assertThat(messages.all.take()).contains("\"id\":1", "\"result\":\"0x");
            chain.send(SmallChain.OWNER, Optional.of(Programs.LOGS), 100_000, 1, "");
            chain.block();
            assertThat(messages.all.take()).contains("eth_subscription", "\"logIndex\":\"0x0\"");
            socket.abort();
        }
        Awaitility.await().until(() -> server.connections() == 0);
    }

    private static final class Messages implements WebSocket.Listener {
        final BlockingQueue<String> all = new LinkedBlockingQueue<>();
        private final StringBuilder part = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
            part.append(data);
            if (isLast) {
                all.add(part.toString());
                part.setLength(0);
            }
            return WebSocket.Listener.super.onText(socket, data, isLast);
        }
    }
}
