// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.Submission;
import net.statemesh.daemon.Backoff;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;

/**
 * A chain as one node reports it.
 *
 * @param tag the block whose state is read
 */
public record Chain(Rpc rpc, String tag) {
    private static final int MAX_MESSAGE_CHARACTERS = 300;
    private static final Duration RECEIPT_TIMEOUT = Duration.ofMinutes(2);
    private static final Backoff RECEIPT_POLLS = new Backoff(Duration.ofMillis(50), Duration.ofMillis(500));

    /** The parts of a block header that clients need. */
    public record Block(long number, Word hash, long timeSeconds) {}

    public Chain(Rpc rpc) {
        this(rpc, "latest");
    }

    public static Chain at(String url) {
        return new Chain(new ChainClient(url)::exchange);
    }

    public Chain atBlock(long number) {
        return new Chain(rpc, Hex.quantity(number));
    }

    /** Returns a view that runs a check before it sends each transaction. A check that throws prevents the transaction. */
    public Chain guardedBy(Runnable check) {
        return new Chain(
                (method, params) -> {
                    if (method.equals("eth_sendRawTransaction")) {
                        check.run();
                    }
                    return rpc.exchange(method, params);
                },
                tag);
    }

    public Chain finalized() {
        return new Chain(rpc, "finalized");
    }

    public long id() {
        return number("eth_chainId").longValue();
    }

    /** Returns this chain if it has the given ID. */
    public Chain require(long chainId) {
        long actual = id();
        if (actual != chainId) {
            throw PaymentErrors.error(
                    PaymentErrors.WRONG_CHAIN,
                    "The node serves chain " + actual + ", but the contracts are on chain " + chainId + ".",
                    "use the JSON-RPC URL of a node of chain " + chainId);
        }
        return this;
    }

    public Block block() {
        JsonNode block = request("eth_getBlockByNumber", tag, false);
        if (!block.hasNonNull("hash")) {
            throw PaymentErrors.error(ChainClientErrors.NO_CHAIN, "The node does not have the block '" + tag + "'.");
        }
        return new Block(
                ChainClient.number(block.path("number")).longValue(),
                Word.ofHex(block.path("hash").asText()),
                ChainClient.number(block.path("timestamp")).longValue());
    }

    public boolean hasCode(Address account) {
        return !Bytes.ofHex(request("eth_getCode", account.toString(), tag).asText())
                .isEmpty();
    }

    public BigInteger balanceWei(Address account) {
        return number("eth_getBalance", account.toString(), tag);
    }

    /** Runs a call without a transaction, and throws {@link PaymentErrors#REVERTED} if it fails. */
    public Bytes simulate(Address sender, Call call) {
        JsonNode message = Submission.message(sender, call.to(), call.wei(), call.input());
        return Bytes.ofHex(explaining(call).call("eth_call", message, tag).asText());
    }

    /** Returns whether a call would succeed now, if an account without any role sent it. */
    public boolean accepts(Call call) {
        try {
            simulate(Address.ZERO, call);
            return true;
        } catch (StateMeshException e) {
            if (!e.code().equals(PaymentErrors.REVERTED)) {
                throw e;
            }
            return false;
        }
    }

    JsonNode submit(Bytes signed) {
        Word hash = Keccak256.hash(signed.shared());
        try {
            request("eth_sendRawTransaction", signed.toString());
        } catch (StateMeshException e) {
            throw e.code().equals(ChainClientErrors.NO_CHAIN) ? unconfirmed(hash, e.sentence()) : e;
        }
        return awaitSuccess(hash);
    }

    /** Waits up to two minutes for a transaction to succeed, and returns its receipt. Its block need not be final. */
    public JsonNode awaitSuccess(Word hash) {
        long deadline = System.nanoTime() + RECEIPT_TIMEOUT.toNanos();
        for (int polls = 1;
                System.nanoTime() - deadline < 0 && !Thread.currentThread().isInterrupted();
                polls++) {
            JsonNode receipt = receipt(hash);
            if (receipt.path("status").asText().equals("0x1")) {
                return receipt;
            }
            if (!receipt.isNull()) {
                throw PaymentErrors.error(
                        PaymentErrors.REVERTED,
                        "The transaction " + hash + " failed, because the chain's state changed after it was checked.");
            }
            LockSupport.parkNanos(RECEIPT_POLLS.after(polls).toNanos());
        }
        throw unconfirmed(hash, "no block included it within " + RECEIPT_TIMEOUT.toSeconds() + " seconds");
    }

    private JsonNode receipt(Word hash) {
        try {
            return request("eth_getTransactionReceipt", hash.toString());
        } catch (StateMeshException e) {
            throw unconfirmed(hash, e.sentence());
        }
    }

    private static StateMeshException unconfirmed(Word hash, String evidence) {
        return new StateMeshException(
                ChainClientErrors.NOT_IN_TIME,
                "The transaction " + hash + " is not confirmed, but it may still succeed.",
                List.of(evidence),
                List.of("look the transaction up before you send it again"));
    }

    Submission.Node explaining(Call call) {
        return (method, params) -> result(rpc.exchange(method, params), call.errors());
    }

    public JsonNode request(String method, Object... params) {
        return result(rpc.exchange(method, params), _ -> Optional.empty());
    }

    BigInteger number(String method, Object... params) {
        return ChainClient.number(request(method, params));
    }

    private static JsonNode result(JsonNode response, Function<String, Optional<String>> errors) {
        if (response.has("result") && !response.hasNonNull("error")) {
            return response.path("result");
        }
        String message = response.path("error").path("message").asText("the response has no result");
        Optional<String> decoded =
                errors.apply(response.path("error").path("data").asText());
        String reason = decoded.orElse(message).replaceAll("\\P{Print}", "?");
        reason = reason.substring(0, Math.min(reason.length(), MAX_MESSAGE_CHARACTERS));
        throw decoded.isPresent() || message.matches("(?is).*(revert|invalid ?(fe)?opcode|invalid ?jump).*")
                ? PaymentErrors.error(PaymentErrors.REVERTED, "The contract rejects the call: " + reason + ".")
                : PaymentErrors.error(ChainClientErrors.REFUSED, "The chain node rejects the request: " + reason + ".");
    }
}
