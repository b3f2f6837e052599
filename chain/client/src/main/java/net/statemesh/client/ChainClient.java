// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.Json;

/** A blocking, thread-safe JSON-RPC client for one chain node. It trusts the node's responses and does not retry. */
public final class ChainClient {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int READ_MILLIS = 30_000;
    private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_NANOS = 50_000_000;

    /** Twice the size of a block that is full of data. */
    private static final int MAX_RESPONSE_BYTES = 100 << 20;

    private final String url;

    public ChainClient(String url) {
        this.url = url;
    }

    public String url() {
        return url;
    }

    /** Returns the result, which may be JSON null. An error response throws {@link ChainClientErrors#REFUSED}. */
    public JsonNode call(String method, Object... params) {
        JsonNode response = exchange(method, params);
        if (response.hasNonNull("error")) {
            throw Refusals.of(response.get("error"), method + " at " + url);
        }
        return response.path("result");
    }

    /** Returns the whole response, for callers that decode errors themselves. */
    public JsonNode exchange(String method, Object... params) {
        ObjectNode request = Json.object().put("jsonrpc", "2.0").put("id", 1).put("method", method);
        request.set("params", Json.tree(params));
        return post(request);
    }

    /**
     * Waits until a transaction is final, even if it reverted, or throws {@link ChainClientErrors#NOT_IN_TIME} after a
     * minute.
     */
    public JsonNode awaitReceipt(String hash) {
        return poll(() -> call("eth_getTransactionReceipt", hash), receipt -> !receipt.isNull(), RECEIPT_TIMEOUT)
                .orElseThrow(() -> new StateMeshException(
                        ChainClientErrors.NOT_IN_TIME,
                        "The transaction was not included in a block within " + RECEIPT_TIMEOUT.toSeconds()
                                + " seconds.",
                        List.of(hash),
                        List.of("statemesh chain tx " + hash, "statemesh chain status")));
    }

    /** Waits until the sender's pending transactions are in blocks. Returns false on timeout. */
    public boolean awaitNonePending(Address sender, Duration timeout) {
        BigInteger sent = number("eth_getTransactionCount", sender.toString(), "pending");
        return poll(
                        () -> number("eth_getTransactionCount", sender.toString(), "latest"),
                        taken -> taken.compareTo(sent) >= 0,
                        timeout)
                .isPresent();
    }

    private static <T> Optional<T> poll(Supplier<T> query, Predicate<T> isAwaited, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        T response = query.get();
        while (!isAwaited.test(response)) {
            if (System.nanoTime() - deadline > 0) {
                return Optional.empty();
            }
            LockSupport.parkNanos(POLL_NANOS);
            response = query.get();
        }
        return Optional.of(response);
    }

    private JsonNode post(ObjectNode request) {
        try (HttpCall call = new HttpCall(URI.create(url), CONNECT_MILLIS, READ_MILLIS)) {
            call.postJson(Json.standard().writeValueAsBytes(request));
            return Json.standard().readTree(call.body(MAX_RESPONSE_BYTES).readAllBytes());
        } catch (IOException | IllegalArgumentException e) {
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
