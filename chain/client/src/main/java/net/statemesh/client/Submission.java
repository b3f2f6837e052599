// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.Optional;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Builds, signs and sends one transaction on any EVM chain.
 *
 * @param to empty for a deployment
 */
public record Submission(Node node, SigningKey key, Optional<Address> to, BigInteger wei, Bytes input) {
    /** Returns the result of a JSON-RPC request, or throws the caller's own error. */
    public interface Node {
        JsonNode call(String method, Object... params);

        default BigInteger number(String method, Object... params) {
            return ChainClient.number(call(method, params));
        }
    }

    /** The most that a transaction pays. The maximum fee and the tip are per unit of gas. */
    public record Fees(long gasLimit, BigInteger maxFeeWei, BigInteger tipWei) {
        /** Offers no tip and twice the price, which may rise before the next block. Only the actual price is paid. */
        public static Fees current(Node node, long gasLimit) {
            return new Fees(gasLimit, node.number("eth_gasPrice").shiftLeft(1), BigInteger.ZERO);
        }

        public Fees withTip(BigInteger wei) {
            return new Fees(gasLimit, maxFeeWei.max(wei), wei);
        }

        public BigInteger maxCostWei() {
            return maxFeeWei.multiply(BigInteger.valueOf(gasLimit));
        }
    }

    /** Returns the parameter of {@code eth_call} and {@code eth_estimateGas}. */
    public static ObjectNode message(Address from, Optional<Address> to, BigInteger wei, Bytes input) {
        ObjectNode message = JsonNodeFactory.instance.objectNode().put("from", from.toString());
        to.ifPresent(address -> message.put("to", address.toString()));
        return message.put("value", "0x" + wei.toString(16)).put("data", input.toString());
    }

    /** Throws if the transaction would fail, so that it costs no gas. */
    public Fees estimate(long marginGas) {
        BigInteger gas = node.number("eth_estimateGas", message(key.address(), to, wei, input));
        return Fees.current(node, gas.longValue() + marginGas);
    }

    /** Sends the transaction after the account's pending ones, and returns its hash without waiting. */
    public String send(Fees fees) {
        return send(sign("pending", fees));
    }

    public String send(Bytes signed) {
        return node.call("eth_sendRawTransaction", signed.toString()).asText();
    }

    /** Signs with the account's nonce at a block, such as {@code latest}. */
    public Bytes sign(String block, Fees fees) {
        BigInteger nonce = node.number("eth_getTransactionCount", key.address().toString(), block);
        return sign(node.number("eth_chainId").longValue(), nonce.longValue(), fees);
    }

    public Bytes sign(long chainId, long nonce, Fees fees) {
        Word tip = Word.of(fees.tipWei());
        Word maxFee = Word.of(fees.maxFeeWei());
        return new TransactionDraft(chainId, nonce, tip, maxFee, fees.gasLimit(), to, Word.of(wei), input).sign(key);
    }
}
