// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.Map;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node holds a transaction back, and replaces it only for a tenth more in both fees. */
class StuckTransactionTest implements Rpc {
    private static final SigningKey KEY = SigningKey.of(Word.ONE);
    private static final Call PAYMENT = Call.payment(Address.of(Word.of(4711)), BigInteger.ZERO);

    private final MemoryChain node = new MemoryChain(7, 1000);
    private long price = 1000;
    private long tip = 100;
    private boolean includes;
    private Transaction pooled;

    @ParameterizedTest
    @CsvSource({"100, 5000, 100", "100, 1000, 100", "0, 1000, 0", "100, 800, 50", "1000, 2001, 0"})
    void retryOutbidsThePendingTransaction(long firstTip, long laterPrice, long laterTip) {
        tip = firstTip;
        assertThatThrownBy(this::sendAfterARestart).hasMessageContaining("is not confirmed");
        price = laterPrice;
        tip = laterTip;
        includes = true;

        sendAfterARestart();

        assertThat(new Chain(node).number("eth_getTransactionCount", KEY.address(), "latest"))
                .isOne();
    }

    @Test
    void bidsEndBelowFiveTimesTheGasPrice() {
        for (int bid = 0; bid < 5; bid++) {
            assertThatThrownBy(this::sendAfterARestart).hasMessageContaining("is not confirmed");
        }

        assertThatThrownBy(this::sendAfterARestart).hasMessageContaining("could not be replaced", "4882 wei");
        assertThat(pooled.maxFeePerGas().toBigInteger()).isEqualTo(4882);
    }

    private void sendAfterARestart() {
        Transactor.exclusive(new Chain(this), KEY).send(PAYMENT);
    }

    @Override
    public JsonNode exchange(String method, Object... params) {
        return switch (method) {
            case "eth_gasPrice" -> result(Hex.quantity(price));
            case "eth_maxPriorityFeePerGas" -> result(Hex.quantity(tip));
            case "eth_sendRawTransaction" -> offer(params[0].toString());
            // An error ends the wait for the receipt at once.
            case "eth_getTransactionReceipt" ->
                includes ? node.exchange(method, params) : MemoryChain.error("busy", Bytes.EMPTY);
            default -> node.exchange(method, params);
        };
    }

    private JsonNode offer(String signed) {
        Transaction offered;
        try {
            offered = TransactionReader.read(Bytes.ofHex(signed));
        } catch (InvalidTransactionException e) {
            throw new AssertionError(e);
        }
        assertThat(offered.maxPriorityFeePerGas().toBigInteger())
                .isLessThanOrEqualTo(offered.maxFeePerGas().toBigInteger());
        if (pooled != null && offered.hash().equals(pooled.hash())) {
            return MemoryChain.error("already known transaction", Bytes.EMPTY);
        }
        if (pooled != null
                && !(isTenthMore(offered.maxFeePerGas(), pooled.maxFeePerGas())
                        && isTenthMore(offered.maxPriorityFeePerGas(), pooled.maxPriorityFeePerGas()))) {
            return MemoryChain.error("replacement transaction underpriced", Bytes.EMPTY);
        }
        pooled = offered;
        return includes ? node.exchange("eth_sendRawTransaction", signed) : result(offered.hash());
    }

    private static boolean isTenthMore(Word more, Word less) {
        return 10 * more.toBigInteger().longValueExact()
                >= 11 * less.toBigInteger().longValueExact();
    }

    private static JsonNode result(Object value) {
        return Json.tree(Map.of("result", value));
    }
}
