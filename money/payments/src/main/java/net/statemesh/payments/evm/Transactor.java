// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.Submission;
import net.statemesh.client.Submission.Fees;
import net.statemesh.daemon.Retry;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;

/**
 * Sends the transactions of one account. Threads that share an instance send one at a time. A call that fails in the
 * gas estimate is not sent.
 */
public final class Transactor {
    /** The CREATE2 proxy that is in every StateMesh genesis and on most other chains. */
    static final Address DEPLOYER = Address.ofHex("4e59b44847b379578588920ca78fbf26c0b4956c");

    /** The state can change between the estimate and the block. */
    private static final long MARGIN_GAS = 80_000;

    private static final int MAX_NONCE_ATTEMPTS = 3;
    private static final String UNDERPRICED = "replacement transaction underpriced";
    private static final String ALREADY_PENDING = "already known";

    private final Chain chain;
    private final SigningKey key;
    private final boolean isExclusive;

    private Transactor(Chain chain, SigningKey key, boolean isExclusive) {
        this.chain = chain;
        this.key = key;
        this.isExclusive = isExclusive;
    }

    /** For a person's key: transactions queue behind those that are pending. */
    public static Transactor shared(Chain chain, SigningKey key) {
        return new Transactor(chain, key, false);
    }

    /** For a service's own key: a retry replaces a stuck transaction with higher {@link Bids}, so duplicates cannot pile up. */
    public static Transactor exclusive(Chain chain, SigningKey key) {
        return new Transactor(chain, key, true);
    }

    public Address address() {
        return key.address();
    }

    public Chain chain() {
        return chain;
    }

    /** Waits until the call has succeeded, and returns its receipt. */
    public synchronized JsonNode send(Call call) {
        Submission submission = new Submission(chain.explaining(call), key, call.to(), call.wei(), call.input());
        Fees fees = submission.estimate(MARGIN_GAS).withTip(chain.number("eth_maxPriorityFeePerGas"));
        return isExclusive ? outbid(submission, fees) : enqueue(submission, fees);
    }

    /**
     * Takes the next nonce if another process has just used this one. "Nonce too low" does not count, because a proxy that repeats the
     * request causes it for a transaction that has succeeded.
     */
    private JsonNode enqueue(Submission submission, Fees fees) {
        requireFunds(submission, fees);
        return new Retry(MAX_NONCE_ATTEMPTS, failure -> mentions(failure, UNDERPRICED))
                .call(() -> chain.submit(submission.sign("pending", fees)));
    }

    /** All bids have one nonce, so at most one takes effect, even if a block includes the pending transaction meanwhile. */
    private JsonNode outbid(Submission submission, Fees market) {
        long chainId = chain.id();
        long nonce = chain.number("eth_getTransactionCount", address().toString(), "latest")
                .longValueExact();
        List<Fees> bids = Bids.from(market);
        for (Fees bid : bids) {
            requireFunds(submission, bid);
            try {
                return chain.submit(submission.sign(chainId, nonce, bid));
            } catch (StateMeshException e) {
                if (!mentions(e, UNDERPRICED) && !mentions(e, ALREADY_PENDING)) {
                    throw e;
                }
            }
        }
        throw PaymentErrors.error(
                ChainClientErrors.REFUSED,
                "The pending transaction of " + address() + " with nonce " + nonce + " on chain " + chainId
                        + " could not be replaced within the limit of "
                        + bids.getLast().maxFeeWei() + " wei per gas.",
                "check that the node passes transactions on, and that the chain produces blocks");
    }

    private void requireFunds(Submission submission, Fees fees) {
        BigInteger cost = fees.maxCostWei().add(submission.wei());
        if (chain.balanceWei(address()).compareTo(cost) < 0) {
            throw PaymentErrors.error(
                    PaymentErrors.INSUFFICIENT,
                    "The account " + address() + " cannot pay for gas on chain " + chain.id() + ".",
                    "send it at least " + cost + " wei of that chain's coin");
        }
    }

    private static boolean mentions(Exception failure, String refusal) {
        return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains(refusal);
    }

    /** Deploys a contract unless it exists. Its address depends only on the code, the arguments and the salt. */
    public Address deploy(Call creation, Word salt) {
        Address address = addressOf(creation, salt);
        if (!chain.hasCode(address)) {
            checkDeployable(creation);
            byte[] input = ByteBuffer.allocate(Word.BYTES + creation.input().size())
                    .put(salt.toBytes())
                    .put(creation.input().shared())
                    .array();
            send(new Call(Optional.of(DEPLOYER), Bytes.wrap(input), BigInteger.ZERO, creation.errors()));
        }
        return address;
    }

    /** Runs the constructor directly, because the proxy hides its errors. */
    private void checkDeployable(Call creation) {
        if (!chain.hasCode(DEPLOYER)) {
            throw PaymentErrors.error(
                    PaymentErrors.WRONG_CHAIN,
                    "Chain " + chain.id() + " has no deterministic deployment proxy at " + DEPLOYER + ".",
                    "deploy that proxy first");
        }
        chain.simulate(address(), creation);
    }

    /** The address that {@link #deploy} returns (EIP-1014). */
    public static Address addressOf(Call creation, Word salt) {
        return Address.of(Keccak256.hash(ByteBuffer.allocate(1 + Address.BYTES + 2 * Word.BYTES)
                .put((byte) 0xff)
                .put(DEPLOYER.toBytes())
                .put(salt.toBytes())
                .put(Keccak256.hash(creation.input().shared()).toBytes())
                .array()));
    }
}
