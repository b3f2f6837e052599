// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;

/** Asks a node of the chain by JSON-RPC. */
public final class ChainClient {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int CONNECT_MILLIS = 5_000;
    private static final int ANSWER_MILLIS = 30_000;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long POLL_NANOS = 50_000_000;

    /** Twice a block that is full of data. */
    private static final int MAX_ANSWER_BYTES = 100 << 20;

    private final String url;

    public ChainClient(String url) {
        this.url = url;
    }

    public String url() {
        return url;
    }

    /** The result, which may be null's node; {@link ChainClientErrors#REFUSED} with the node's own words. */
    public JsonNode call(String method, Object... params) {
        JsonNode answer = exchange(method, params);
        if (answer.hasNonNull("error")) {
            throw Refusals.of(answer.get("error"), method + " at " + url);
        }
        return answer.path("result");
    }

    /** The whole response, for callers that decode errors themselves. */
    public JsonNode exchange(String method, Object... params) {
        ObjectNode request =
                JSON.createObjectNode().put("jsonrpc", "2.0").put("id", 1).put("method", method);
        request.set("params", JSON.valueToTree(params));
        return post(request);
    }

    /** Waits until a transaction is final; {@link ChainClientErrors#NOT_IN_TIME} after a minute. */
    public JsonNode awaitReceipt(String hash) {
        return poll(() -> call("eth_getTransactionReceipt", hash), receipt -> !receipt.isNull(), PATIENCE)
                .orElseThrow(() -> new StateMeshException(
                        ChainClientErrors.NOT_IN_TIME,
                        "The transaction was not included in a block within " + PATIENCE.toSeconds() + " seconds.",
                        List.of(hash),
                        List.of("statemesh chain tx " + hash, "statemesh chain status")));
    }

    /** Waits until blocks have all that an account has sent; false when they have not after {@code patience}. */
    public boolean awaitNonePending(Address sender, Duration patience) {
        BigInteger sent = number("eth_getTransactionCount", sender.toString(), "pending");
        return poll(
                        () -> number("eth_getTransactionCount", sender.toString(), "latest"),
                        taken -> taken.compareTo(sent) >= 0,
                        patience)
                .isPresent();
    }

    private static <T> Optional<T> poll(Supplier<T> question, Predicate<T> isAwaited, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        T answer = question.get();
        while (!isAwaited.test(answer)) {
            if (System.nanoTime() - deadline > 0) {
                return Optional.empty();
            }
            LockSupport.parkNanos(POLL_NANOS);
            answer = question.get();
        }
        return Optional.of(answer);
    }

    private JsonNode post(ObjectNode request) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(CONNECT_MILLIS);
            connection.setReadTimeout(ANSWER_MILLIS);
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/json");
            try (OutputStream out = connection.getOutputStream()) {
                out.write(JSON.writeValueAsBytes(request));
            }
            try (InputStream in = connection.getInputStream()) {
                return JSON.readTree(in.readNBytes(MAX_ANSWER_BYTES));
            }
        } catch (IOException | IllegalArgumentException | ClassCastException e) {
            throw new StateMeshException(
                    ChainClientErrors.NO_CHAIN,
                    "No chain node responds at '" + url + "'.",
                    List.of("" + e.getMessage()),
                    List.of("statemesh status", "--rpc URL"),
                    e);
        }
    }

    public BigInteger number(String method, Object... params) {
        return number(call(method, params));
    }

    public static BigInteger number(JsonNode hex) {
        String text = hex.asText("0x0");
        return new BigInteger(text.startsWith("0x") ? "0" + text.substring(2) : text, 16);
    }
}
