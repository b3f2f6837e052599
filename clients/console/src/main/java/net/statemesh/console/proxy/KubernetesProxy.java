// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.console.http.BinarySocket;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.zone.ZoneAccess;

/** The Kubernetes API below {@link #PREFIX}. */
public record KubernetesProxy(ZoneAccess zone) {
    public static final String PREFIX = ConsoleNames.KUBERNETES_PATH + "/";

    /** These subresources return whatever a pod serves, which must not appear on the console's origin. */
    private static final Pattern PROXY =
            Pattern.compile(PREFIX + "api/v1/(proxy|(nodes|namespaces/[^/]+/(pods|services))/[^/]+/proxy)(/.*)?");

    private static final Pattern STREAM = Pattern.compile(PREFIX + "api/v1/namespaces/[^/]+/pods/[^/]+/(exec|attach)");
    private static final List<String> PROTOCOLS = List.of("v5.channel.k8s.io", "v4.channel.k8s.io");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    public void serve(Exchange exchange, String token) throws IOException, InterruptedException {
        URI url = Forwarder.resolve(zone.apiServer(), exchange, PREFIX);
        if (PROXY.matcher(exchange.path()).matches()) {
            throw LoginErrors.error(ConsoleErrors.FORBIDDEN, "The console does not forward proxy subresources.");
        }
        if (exchange.wantsWebSocket()) {
            relay(exchange, url, token);
        } else {
            new Forwarder(zone).forward(exchange, "API server", url, Optional.of(token));
        }
    }

    /** Connects to the API server first, so that its refusal reaches the client as a status. */
    private void relay(Exchange exchange, URI url, String token) throws IOException, InterruptedException {
        List<String> offered = Stream.of(
                        exchange.header("Sec-WebSocket-Protocol").split(",", -1))
                .map(String::strip)
                .toList();
        List<String> protocols = PROTOCOLS.stream().filter(offered::contains).toList();
        if (protocols.isEmpty() || !STREAM.matcher(exchange.path()).matches()) {
            throw LoginErrors.error(
                    ConsoleErrors.INVALID,
                    "WebSocket is supported only for exec and attach, with " + String.join(" or ", PROTOCOLS) + ".");
        }
        Output output = new Output();
        WebSocket upstream;
        try {
            upstream = zone.anonymous()
                    .newWebSocketBuilder()
                    .subprotocols(
                            protocols.getFirst(), protocols.stream().skip(1).toArray(String[]::new))
                    .header("Authorization", "Bearer " + token)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .buildAsync(URI.create(url.toString().replaceFirst("^http", "ws")), output)
                    .join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof WebSocketHandshakeException refusal)
                    || refusal.getResponse().statusCode() < 400) {
                throw ConsoleErrors.unavailable("API server", e);
            }
            String body = refusal.getResponse().body() instanceof String text ? text : "";
            exchange.send(refusal.getResponse().statusCode(), "application/json", body.getBytes(UTF_8));
            return;
        }
        try {
            BinarySocket client = exchange.upgrade(upstream.getSubprotocol());
            output.client.complete(client);
            while (true) {
                byte[] message = client.receive();
                // Input after the command has ended is dropped, so that its remaining output still arrives.
                upstream.sendBinary(ByteBuffer.wrap(message), true)
                        .exceptionally(_ -> upstream)
                        .get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e);
        } finally {
            upstream.abort();
        }
    }

    /** Asks for the next part only when the previous one is written. */
    private static final class Output implements WebSocket.Listener {
        private final CompletableFuture<BinarySocket> client = new CompletableFuture<>();

        @Override
        public CompletionStage<?> onBinary(WebSocket upstream, ByteBuffer part, boolean last) {
            return client.thenCompose(socket -> socket.send(part, last)).thenRun(() -> upstream.request(1));
        }

        @Override
        public CompletionStage<?> onClose(WebSocket upstream, int status, String reason) {
            return client.thenAccept(BinarySocket::close);
        }

        @Override
        public void onError(WebSocket upstream, Throwable error) {
            var _ = client.thenAccept(BinarySocket::close);
        }
    }
}
