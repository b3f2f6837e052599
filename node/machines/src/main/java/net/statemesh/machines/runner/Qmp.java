// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import net.statemesh.machine.Json;

/** A connection that speaks the QEMU Machine Protocol. Any thread may send commands. */
final class Qmp {
    private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(15);

    private final SocketChannel channel;
    private final Map<Long, CompletableFuture<JsonNode>> pending = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final Thread reader;

    /** Calls {@code events} on the thread that reads responses, so it must not wait for one. */
    Qmp(SocketChannel channel, Consumer<JsonNode> events) {
        this.channel = channel;
        reader = Sockets.background(() -> read(events));
        send("qmp_capabilities", Map.of("enable", List.of("oob")));
    }

    JsonNode call(String command, Map<String, ?> arguments) throws IOException, InterruptedException {
        try {
            return request("execute", command, arguments).get(RESPONSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(
                    "QEMU's command " + command + " failed: "
                            + String.valueOf(e.getCause()).replaceFirst("^\\S+ ", ""),
                    e);
        } catch (TimeoutException e) {
            throw new IOException(
                    "QEMU did not respond to " + command + " within " + RESPONSE_LIMIT.toSeconds() + " s", e);
        }
    }

    JsonNode call(String command) throws IOException, InterruptedException {
        return call(command, Map.of());
    }

    /** Sends a command whose result does not matter. */
    void send(String command, Map<String, ?> arguments) {
        var _ = request("execute", command, arguments);
    }

    /** Sends a command that QEMU executes even while its main loop is blocked. */
    void sendOutOfBand(String command, Map<String, ?> arguments) {
        var _ = request("exec-oob", command, arguments);
    }

    CompletableFuture<JsonNode> status() {
        return request("execute", "query-status", Map.of());
    }

    /** Waits until QEMU has closed the connection and all of its events have been delivered. */
    void awaitClose() throws InterruptedException {
        reader.join();
    }

    private synchronized CompletableFuture<JsonNode> request(String kind, String command, Map<String, ?> arguments) {
        long id = lastId.incrementAndGet();
        CompletableFuture<JsonNode> response = new CompletableFuture<>();
        pending.put(id, response);
        try {
            channel.write(UTF_8.encode(
                    Json.standard().writeValueAsString(Map.of(kind, command, "id", id, "arguments", arguments))
                            + "\n"));
        } catch (IOException _) {
            failPending();
        }
        return response;
    }

    private void read(Consumer<JsonNode> events) throws IOException {
        try (BufferedReader lines = new BufferedReader(Channels.newReader(channel, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode message = Json.standard().readTree(line);
                CompletableFuture<JsonNode> response =
                        pending.remove(message.path("id").asLong());
                if (response == null) {
                    events.accept(message);
                } else if (message.has("error")) {
                    response.completeExceptionally(
                            new IOException(message.at("/error/desc").asText()));
                } else {
                    response.complete(message.path("return"));
                }
            }
        } finally {
            failPending();
        }
    }

    private synchronized void failPending() {
        pending.values().forEach(response -> response.completeExceptionally(new IOException("QEMU has exited")));
        pending.clear();
    }
}
