// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

class RecentSendersTest {
    private static final long CHAIN_ID = 7;
    private static final Word R = Word.ofHex("0102030405060708090a0b0cf1f2f3f4f5f6f7f8f9fafbfcfdfeff8081828384");

    private int recoveries;
    /** The sender is taken from r, and a parity of 1 makes the signature invalid. */
    private final RecentSenders senders = new RecentSenders(new SenderChecks(CHAIN_ID, false, (_, parity, r, _) -> {
        recoveries++;
        return parity == 0 ? Optional.of(Address.of(r)) : Optional.empty();
    }));

    private static Transaction transaction(int parity, Word r) throws InvalidTransactionException {
        return TransactionReader.read(new TransactionDraft(
                        CHAIN_ID, 0, Word.ZERO, Word.ONE, 21_000, Optional.of(Address.ZERO), Word.ZERO, Bytes.EMPTY)
                .with(new SigningKey.Signature(parity, r, Word.ONE)));
    }

    @Test
    void repeatedTransactionIsVerifiedOnce() throws InvalidTransactionException {
        assertThat(senders.sender(transaction(0, R))).isEqualTo(Address.of(R));
        assertThat(senders.sender(transaction(0, R))).isEqualTo(Address.of(R));

        assertThat(recoveries).isOne();
    }

    @Test
    void sameContentWithInvalidSignatureIsRejectedEveryTime() throws InvalidTransactionException {
        senders.sender(transaction(0, R));
        Transaction invalid = transaction(1, R);

        assertThatThrownBy(() -> senders.sender(invalid)).isInstanceOf(InvalidTransactionException.class);
        assertThatThrownBy(() -> senders.sender(invalid)).isInstanceOf(InvalidTransactionException.class);
    }

    @Test
    void fullSetEvictsOnlyItsOldestEntry() throws InvalidTransactionException {
        List<Transaction> colliding = new ArrayList<>();
        for (long r = 1; colliding.size() <= RecentSenders.WAYS; r++) {
            Transaction candidate = transaction(0, Word.of(r));
            if (candidate.hash().w0() % RecentSenders.SETS == 0) {
                colliding.add(candidate);
                senders.sender(candidate);
            }
        }
        recoveries = 0;

        for (Transaction each : colliding.reversed()) {
            assertThat(senders.sender(each)).isEqualTo(Address.of(each.r()));
        }

        assertThat(recoveries).isOne();
    }
}
