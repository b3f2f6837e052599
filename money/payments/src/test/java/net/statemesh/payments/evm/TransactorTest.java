// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

class TransactorTest {
    private static final SigningKey KEY = SigningKey.of(Word.ONE);
    private static final Call PAYMENT = Call.payment(Address.of(Word.of(4711)), BigInteger.ZERO);
    private static final String TAKEN = "replacement transaction underpriced";

    private final MemoryChain node = new MemoryChain(7, 1000);

    @Test
    void sharedKeyTakesTheNextNonceWhenAnotherProcessWasFaster() {
        Transactor.shared(overtakenOnce(TAKEN), KEY).send(PAYMENT);

        assertThat(transactions()).isEqualTo(2);
    }

    @Test
    void transactionThatMayHaveSucceededIsNotRepeated() {
        assertThatThrownBy(() ->
                        Transactor.shared(overtakenOnce("nonce too low"), KEY).send(PAYMENT))
                .hasMessageContaining("nonce too low");
        assertThat(transactions()).isEqualTo(1);
    }

    @Test
    void serviceDoesNotDuplicateItsOwnPendingTransaction() {
        assertThatThrownBy(() -> Transactor.exclusive(overtakenOnce(TAKEN), KEY).send(PAYMENT))
                .hasMessageContaining("nonce too low");
        assertThat(transactions()).isEqualTo(1);
    }

    private Chain overtakenOnce(String refusal) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return new Chain((method, params) -> {
            if (method.equals("eth_sendRawTransaction") && isFirst.getAndSet(false)) {
                Transactor.shared(new Chain(node), KEY).send(PAYMENT);
                return MemoryChain.error(refusal, Bytes.EMPTY);
            }
            return node.exchange(method, params);
        });
    }

    private long transactions() {
        return new Chain(node)
                .number("eth_getTransactionCount", KEY.address().toString(), "latest")
                .longValue();
    }
}
