// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Optional;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import org.junit.jupiter.api.Test;

class TransactionPoolTest {
    private static final SenderChecks CHECKS = new SenderChecks(1, false, SignatureRecovery.fastest());
    private static final SigningKey RICH = SigningKey.of(Word.of(1));
    private static final SigningKey POOR = SigningKey.of(Word.of(2));
    private static final PoolLimits LIMITS = new PoolLimits(100, 3_000, 10, 10);

    private final TransactionPool pool = new TransactionPool(
            LIMITS,
            address -> address.equals(RICH.address())
                    ? new Account(0, Word.of(1_000_000_000_000L), Account.EMPTY.codeHash())
                    : Account.EMPTY);

    private static SignedTransaction transaction(SigningKey sender, long nonce, long fee, int inputBytes)
            throws Exception {
        Bytes encoded = new TransactionDraft(
                        1,
                        nonce,
                        Word.of(fee),
                        Word.of(fee),
                        100_000,
                        Optional.of(new Address(0, 0, 0xbeef)),
                        Word.ZERO,
                        Bytes.wrap(new byte[inputBytes]))
                .sign(sender);
        return SignedTransaction.read(encoded, CHECKS);
    }

    @Test
    void poolIsFullWhenItsBytesAre() throws Exception {
        SignedTransaction first = transaction(RICH, 0, 10, 1_300);
        pool.add(first, 0, true);
        pool.add(transaction(RICH, 1, 10, 1_300), 0, true);
        assertThatExceptionOfType(RefusedTransactionException.class)
                .isThrownBy(() -> pool.add(transaction(RICH, 2, 10, 1_300), 0, true))
                .withMessageStartingWith("txpool is full: ")
                .withMessageContaining("3000 are the limit");
        // what takes the place of another one needs no more room than is left
        pool.add(transaction(RICH, 1, 20, 1_300), 0, true);
        assertThatExceptionOfType(RefusedTransactionException.class)
                .isThrownBy(() -> pool.add(transaction(RICH, 1, 40, 2_000), 0, true))
                .withMessageStartingWith("txpool is full: ");
        assertThat(pool.size()).isEqualTo(2);
        pool.included(List.of(first));
        pool.add(transaction(RICH, 2, 10, 1_300), 0, true);
        assertThat(pool.size()).isEqualTo(2);
    }

    @Test
    void refusedSenderLeavesNothing() throws Exception {
        SignedTransaction unpayable = transaction(POOR, 0, 10, 0);
        assertThatExceptionOfType(RefusedTransactionException.class)
                .isThrownBy(() -> pool.add(unpayable, 0, true))
                .withMessageStartingWith("insufficient funds");
        assertThat(pool.senders()).isZero();
        pool.add(transaction(RICH, 0, 10, 0), 0, true);
        assertThat(pool.senders()).isEqualTo(1);
    }

    @Test
    void transactionBelowTheBaseFeeIsNoReasonForAnEvent() throws Exception {
        pool.add(transaction(RICH, 0, 10, 0), 0, true);
        pool.tidy(0, Word.of(11));
        assertThat(pool.hasReady()).isFalse();
        pool.tidy(1, Word.of(10));
        assertThat(pool.hasReady()).isTrue();
        assertThat(pool.take(new TransactionPool.Room(100_000, 1_000, Word.of(10)), _ -> true))
                .hasSize(1);
        assertThat(pool.hasReady()).isFalse();
    }

    @Test
    void replacedTransactionNoLongerCountsAgainstTheBalance() throws Exception {
        pool.add(transaction(RICH, 0, 6_000_000, 0), 0, true);
        pool.add(transaction(RICH, 0, 7_000_000, 0), 0, true);
        pool.add(transaction(RICH, 1, 3_000_000, 0), 0, true);
        assertThatExceptionOfType(RefusedTransactionException.class)
                .isThrownBy(() -> pool.add(transaction(RICH, 2, 1, 0), 0, true))
                .withMessageStartingWith("insufficient funds");
    }
}
