// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * A command that runs in a container through the Kubernetes exec API. It uses WebSocket with the subprotocol
 * {@code v5.channel.k8s.io} or {@code v4.channel.k8s.io}, in which the first byte of a message is its channel.
 *
 * <p>The HTTP client's threads write the output. Any thread may send input or a resize, and waits for a send that is in
 * progress. Any thread may close the command, which leaves the caller's streams open.
 */
public final class RemoteCommand implements AutoCloseable {
    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;
    private static final int RESULT = 3;
    private static final int RESIZE = 4;
    private static final int CLOSE = 255;
    private static final String V5 = "v5.channel.k8s.io";
    private static final String V4 = "v4.channel.k8s.io";
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int MAX_RESULT_BYTES = 64 << 10;
    private static final int MAX_KEPT_OUTPUT_BYTES = 1 << 10;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

    private final WebSocket socket;
    private final Receiver receiver;
    private final String program;

    /**
     * The command and the container in which it runs.
     *
     * @param terminal whether to allocate a TTY, which merges standard error into standard output
     */
    public record Call(
            String project, String pod, String container, List<String> command, boolean input, boolean terminal) {
        String path() {
            StringBuilder path = new StringBuilder(ApiPaths.pod(project, pod)).append("/exec?stdout=true");
            path.append("&stderr=")
                    .append(!terminal)
                    .append("&stdin=")
                    .append(input)
                    .append("&tty=")
                    .append(terminal);
            path.append("&container=").append(ApiPaths.encode(container));
            command.forEach(word -> path.append("&command=").append(ApiPaths.encode(word)));
            return path.toString();
        }
    }

    RemoteCommand(WebSocket socket, Receiver receiver, String program) {
        this.program = program;
        this.socket = socket;
        this.receiver = receiver;
    }

    /** Starts the command and copies its output to {@code out} and {@code err}. */
    public static RemoteCommand start(ApiClient api, Call call, OutputStream out, OutputStream err) {
        return connect(api, call, out, err, V4);
    }

    /**
     * Like {@link #start}, but only if the server can pass on the end of the input. Otherwise nothing runs, and the
     * result is empty.
     */
    public static Optional<RemoteCommand> startWithClosableInput(
            ApiClient api, Call call, OutputStream out, OutputStream err) {
        try {
            return Optional.of(connect(api, call, out, err));
        } catch (StateMeshException e) {
            if (e.code().equals(ClientErrors.FORBIDDEN)) { // The status of a refused subprotocol.
                return Optional.empty();
            }
            throw e;
        }
    }

    private static RemoteCommand connect(
            ApiClient api, Call call, OutputStream out, OutputStream err, String... lesserProtocols) {
        Receiver receiver = new Receiver(out, err);
        URI address = URI.create(api.base().replaceFirst("^http", "ws") + call.path());
        WebSocket.Builder builder = api.http()
                .newWebSocketBuilder()
                .subprotocols(V5, lesserProtocols)
                .connectTimeout(CONNECT_TIMEOUT);
        if (api.who().token() != null) {
            builder.header("Authorization", "Bearer " + api.who().token());
        }
        try {
            return new RemoteCommand(
                    builder.buildAsync(address, receiver).join(),
                    receiver,
                    call.command().isEmpty() ? "" : call.command().getFirst());
        } catch (CompletionException e) {
            throw notStarted(api, call, e);
        }
    }

    /**
     * Sends {@code in} as standard input, and then closes that channel if the server speaks v5. Returns early if the
     * connection has closed.
     */
    public void send(InputStream in) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        try {
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                message(STDIN, chunk, length);
            }
            if (V5.equals(socket.getSubprotocol())) {
                message(CLOSE, new byte[] {STDIN}, 1);
            }
        } catch (CompletionException e) {
            if (!socket.isOutputClosed()) {
                throw new IOException("sending failed", e.getCause());
            }
        }
    }

    /**
     * Like {@link #send}, but closes the connection on failure instead of throwing. It is meant for a separate thread.
     */
    public void pump(InputStream in) {
        try {
            send(in);
        } catch (IOException | CompletionException e) {
            close(); // The remote side has closed, or the local terminal is gone.
        }
    }

    public void resize(int columns, int rows) {
        byte[] size = ("{\"Width\":" + columns + ",\"Height\":" + rows + "}").getBytes(StandardCharsets.UTF_8);
        message(RESIZE, size, size.length);
    }

    /**
     * Waits for the command and returns its exit code. If it could not start, prints why and returns 126 or 127, as a
     * shell does. Throws if the connection closes without a result.
     */
    public int exitCode() {
        byte[] result = receiver.ended.join();
        try {
            JsonNode status = Json.standard().readTree(result);
            if (status.path("status").asText().equals("Success")) {
                return 0;
            }
            for (JsonNode cause : status.at("/details/causes")) {
                if (cause.path("reason").asText().equals("ExitCode")) {
                    int code = Integer.parseInt(cause.path("message").asText());
                    Optional<NotRun> notRun =
                            NotRun.ofOutput(program, code, receiver.firstOutput.toString(StandardCharsets.UTF_8));
                    return notRun.isPresent() ? explain(notRun.get()) : code;
                }
            }
            String message = status.path("message").asText("the connection was cut off");
            Optional<NotRun> notRun = NotRun.of(message);
            if (notRun.isPresent()) {
                return explain(notRun.get());
            }
            throw failed(message, null);
        } catch (IOException | NumberFormatException e) {
            throw failed("the node's response cannot be read", e);
        }
    }

    private int explain(NotRun notRun) throws IOException {
        receiver.err.write(notRun.sentence().getBytes(StandardCharsets.UTF_8));
        return notRun.exitCode();
    }

    @Override
    public void close() {
        socket.abort();
        receiver.ended.complete(new byte[0]); // An aborted socket does not call its listener.
    }

    /** Sends one message at a time, because a WebSocket fails a send while another is pending. */
    private synchronized void message(int channel, byte[] content, int length) {
        ByteBuffer frame = ByteBuffer.allocate(length + 1);
        frame.put((byte) channel).put(content, 0, length).flip();
        socket.sendBinary(frame, true).join();
    }

    private static StateMeshException notStarted(ApiClient api, Call call, CompletionException e) {
        if (e.getCause() instanceof WebSocketHandshakeException refused) {
            int status = refused.getResponse().statusCode();
            JsonNode body = Json.object();
            if (refused.getResponse().body() instanceof String text) {
                try {
                    body = Json.standard().readTree(text);
                } catch (IOException notJson) {
                    body = Json.object().put("message", text);
                }
            }
            return ApiFailures.of(status, body, "exec in " + call.pod(), api.who());
        }
        IOException cause = e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
        return ApiFailures.unreachable(api.who(), cause);
    }

    private static StateMeshException failed(String why, @Nullable Throwable cause) {
        return new StateMeshException(
                ClientErrors.SERVER,
                "The command did not complete: " + why + ".",
                List.of(),
                List.of("statemesh apps info NAME", "try again"),
                cause);
    }

    /** Demultiplexes incoming messages by channel. One thread at a time calls it. */
    static final class Receiver implements WebSocket.Listener {
        private final OutputStream out;
        private final OutputStream err;
        private final ByteArrayOutputStream result = new ByteArrayOutputStream();
        private final ByteArrayOutputStream firstOutput = new ByteArrayOutputStream();
        private final CompletableFuture<byte[]> ended = new CompletableFuture<>();
        private int channel = -1;

        Receiver(OutputStream out, OutputStream err) {
            this.out = out;
            this.err = err;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
            if (channel < 0 && data.hasRemaining()) {
                channel = data.get() & 0xFF;
            }
            byte[] content = new byte[data.remaining()];
            data.get(content);
            try {
                switch (channel) {
                    case STDOUT -> write(out, content);
                    case STDERR -> write(err, content);
                    case RESULT -> {
                        if (result.size() + content.length <= MAX_RESULT_BYTES) {
                            result.write(content);
                        }
                    }
                    default -> {
                        // Ignore channels that later versions may add.
                    }
                }
            } catch (IOException e) {
                ended.completeExceptionally(e);
            }
            if (last) {
                channel = -1;
            }
            from.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            ended.complete(result.toByteArray());
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable problem) {
            ended.complete(result.toByteArray());
        }

        private void write(OutputStream to, byte[] content) throws IOException {
            firstOutput.write(content, 0, Math.min(content.length, MAX_KEPT_OUTPUT_BYTES - firstOutput.size()));
            to.write(content);
            to.flush();
        }
    }
}
