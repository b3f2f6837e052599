// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import net.statemesh.daemon.SmallHttpServer.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SmallHttpServerTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @Test
    void processLimitsRequestsButNotResponses() throws IOException {
        try (SmallHttpServer server = SmallHttpServer.at(ANY_PORT).start(Map.of("/", _ -> Response.empty(200)));
                Socket oversized = request(server, "/" + "a".repeat(64 << 10))) {
            assertThat(response(oversized)).isEmpty();
        }
        assertThat(Integer.getInteger("sun.net.httpserver.maxReqTime")).isEqualTo(30);
        assertThat(Integer.getInteger("sun.net.httpserver.maxRspTime")).isNull();
    }

    @Test
    void endlessResponseIsCutOff() throws IOException {
        Response endless = new Response(200, Map.of(), Long.MAX_VALUE, out -> {
            while (true) {
                out.write(new byte[1 << 16]);
            }
        });
        try (SmallHttpServer server = SmallHttpServer.at(ANY_PORT)
                        .responseTimeout(Duration.ofMillis(100))
                        .start(Map.of("/", _ -> endless));
                Socket client = request(server, "/")) {
            assertThat(client.getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .isLessThan(endless.sizeBytes());
        }
    }

    @Test
    void clientsThatLeftDoNotCountAgainstTheConnectionLimit() throws IOException, InterruptedException {
        Semaphore arrived = new Semaphore(0);
        Semaphore left = new Semaphore(0);
        SmallHttpServer.Handler late = _ -> {
            arrived.release();
            left.acquireUninterruptibly();
            return Response.json(200, "{}");
        };
        try (SmallHttpServer server =
                SmallHttpServer.at(ANY_PORT).start(Map.of("/late", late, "/", _ -> Response.json(200, "[]")))) {
            for (int i = 0; i < Integer.getInteger("jdk.httpserver.maxConnections"); i++) {
                try (Socket client = request(server, "/late")) {
                    client.setSoLinger(true, 0);
                    arrived.acquire();
                }
                left.release();
            }
            try (Socket client = request(server, "/")) {
                assertThat(response(client)).startsWith("HTTP/1.1 200").endsWith("[]");
            }
        }
    }

    @Test
    void closedServerReleasesItsPortAndThreads() throws IOException, InterruptedException {
        CompletableFuture<Thread> handling = new CompletableFuture<>();
        SmallHttpServer first = SmallHttpServer.at(ANY_PORT).start(Map.of("/", _ -> {
            handling.complete(Thread.currentThread());
            try {
                new Semaphore(0).acquire();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            return Response.empty(200);
        }));
        InetSocketAddress address = first.address();
        try (Socket open = request(first, "/")) {
            Thread handler = handling.join();
            first.close();
            handler.join();
            assertThat(response(open)).isEmpty();
        }

        try (SmallHttpServer second = SmallHttpServer.at(address).start(Map.of("/", _ -> Response.empty(404)));
                Socket client = request(second, "/")) {
            assertThat(response(client)).startsWith("HTTP/1.1 404");
        }
    }

    private static Socket request(SmallHttpServer server, String path) throws IOException {
        Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort());
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nConnection: close\r\n\r\n").getBytes(US_ASCII));
        return socket;
    }

    /** Returns an empty text if the server resets the connection. */
    private static String response(Socket socket) {
        try {
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        } catch (IOException _) {
            return "";
        }
    }
}
