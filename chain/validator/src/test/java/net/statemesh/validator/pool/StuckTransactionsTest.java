// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What cannot run must not keep anything else from running. */
class StuckTransactionsTest {
    private static final SigningKey ONE = SigningKey.of(Word.of(1));
    private static final SigningKey OTHER = SigningKey.of(Word.of(2));
    private static final long GAS = 100_000;
    private static final long FEE = 10;
    private static final Word BASE_FEE = Word.of(FEE);
    private static final TransactionPool.Room ROOM = new TransactionPool.Room(3 * GAS, 1 << 20, BASE_FEE);
    private static final Accounts RICH = _ -> new Account(0, Word.of(Long.MAX_VALUE), Account.EMPTY.codeHash());

    private final TransactionPool pool = new TransactionPool(new PoolLimits(20, 1 << 20, 20, 100), RICH);

    private static SignedTransaction transaction(SigningKey sender, long nonce, long fee, long gas) throws Exception {
        Bytes encoded = new TransactionDraft(
                        1, nonce, Word.of(fee), Word.of(fee), gas, Optional.of(Address.ZERO), Word.ZERO, Bytes.EMPTY)
                .sign(sender);
        return new SignedTransaction(TransactionReader.read(encoded), encoded, sender.address());
    }

    private void add(SigningKey sender, long firstNonce, int count, long fee) throws Exception {
        for (long nonce = firstNonce; nonce < firstNonce + count; nonce++) {
            pool.add(transaction(sender, nonce, fee, GAS), 0, true);
        }
    }

    private static List<Long> nonces(List<SignedTransaction> transactions) {
        return transactions.stream().map(SignedTransaction::nonce).sorted().toList();
    }

    private static List<Long> range(long first, long end) {
        return LongStream.range(first, end).boxed().toList();
    }

    @Test
    void oneThatFitsNoEventGoesHoweverMuchItOffers() throws Exception {
        pool.add(transaction(ONE, 0, 100 * FEE, 4 * GAS), 0, false);
        add(OTHER, 0, 1, FEE);
        assertThat(pool.take(ROOM, _ -> true))
                .extracting(SignedTransaction::sender)
                .containsExactly(OTHER.address());
        assertThat(pool.size()).isEqualTo(1);
    }

    @Test
    void oneThatFitsOnlyTheNextEventStays() throws Exception {
        add(OTHER, 0, 1, 2 * FEE);
        pool.add(transaction(ONE, 0, FEE, 3 * GAS), 0, true);
        assertThat(pool.take(ROOM, _ -> true))
                .extracting(SignedTransaction::sender)
                .containsExactly(OTHER.address());
        assertThat(pool.take(ROOM, _ -> true))
                .extracting(SignedTransaction::sender)
                .containsExactly(ONE.address());
    }

    /** As ethereum/go-ethereum#15820. */
    @Test
    void poolThatIsFullOfGapsMakesRoomFromTheirEnd() throws Exception {
        add(OTHER, 0, 2, FEE);
        add(ONE, 1, 18, FEE);
        assertThatExceptionOfType(RefusedTransactionException.class)
                .isThrownBy(() -> add(OTHER, 2, 1, FEE))
                .withMessageStartingWith("txpool is full");
        pool.tidy(1, BASE_FEE);
        add(OTHER, 2, 1, FEE);
        assertThat(nonces(pool.content().pending())).isEqualTo(range(0, 3));
        assertThat(nonces(pool.content().queued())).isEqualTo(range(1, 9));
    }

    @Test
    void thoseBehindOneThatPaysTooLittleMakeRoomToo() throws Exception {
        add(ONE, 0, 12, FEE);
        add(ONE, 12, 1, FEE - 1);
        add(ONE, 13, 7, FEE);
        pool.tidy(1, BASE_FEE);
        assertThat(nonces(pool.content().pending())).isEqualTo(range(0, 12));
    }

    /** As ethereum/go-ethereum#15973, where the missing one goes through another validator. */
    @Test
    void oneBehindAGapRunsWhenAnEventFillsIt() throws Exception {
        add(ONE, 1, 1, FEE);
        assertThat(pool.hasReady()).isFalse();
        pool.taken(List.of(transaction(ONE, 0, FEE, GAS)), 0);
        assertThat(nonces(pool.take(ROOM, _ -> false))).containsExactly(1L);
    }

    @Test
    void whatCanRunStaysHoweverFullAndOld() throws Exception {
        add(ONE, 0, 20, FEE);
        pool.tidy(2 * TransactionPool.STUCK_MILLIS, BASE_FEE);
        assertThat(pool.size()).isEqualTo(20);
    }

    /** As erigontech/erigon#19449. */
    @Test
    void thoseBehindOneThatFailedWaitForHoursAndNoLonger() throws Exception {
        add(ONE, 0, 3, FEE);
        List<SignedTransaction> taken = pool.take(ROOM, _ -> true);
        pool.skipped(taken.get(0), Rejection.INSUFFICIENT_FUNDS);
        pool.skipped(taken.get(1), Rejection.NONCE_TOO_HIGH);
        pool.skipped(taken.get(2), Rejection.NONCE_TOO_HIGH);
        pool.tidy(TransactionPool.STUCK_MILLIS - 60_000, BASE_FEE);
        assertThat(pool.size()).isEqualTo(2);
        pool.tidy(TransactionPool.STUCK_MILLIS, BASE_FEE);
        assertThat(pool.size()).isZero();
        assertThat(pool.senders()).isZero();
    }

    @Test
    @Tag("slow")
    void anotherNodeTakesAllThatItIsToldOfInMessagesOfLimitedSize() throws Exception {
        TransactionPool follower = new TransactionPool(PoolLimits.DEFAULT, RICH);
        TransactionPool validator = new TransactionPool(PoolLimits.DEFAULT, RICH);
        int count = TransactionPool.MAX_TOLD + 7;
        for (int nonce = 0; nonce < count; nonce++) {
            follower.add(transaction(ONE, nonce, FEE, GAS), 0, true);
        }
        List<Integer> sizes = new ArrayList<>();
        for (List<SignedTransaction> told = follower.untold(); !told.isEmpty(); told = follower.untold()) {
            sizes.add(told.size());
            for (SignedTransaction each : told) {
                validator.add(each, 0, false);
            }
        }
        assertThat(sizes).containsExactly(TransactionPool.MAX_TOLD, 7);
        assertThat(validator.nextNonce(ONE.address())).isEqualTo(count);
    }

    /** A validator may be behind nodes that only relay. */
    @Test
    void whatCameFromAnotherNodeIsHandedOnOnce() throws Exception {
        SignedTransaction relayed = transaction(ONE, 0, FEE, GAS);
        pool.add(relayed, 0, false);
        assertThat(pool.untold()).containsExactly(relayed);
        assertThat(pool.untold()).isEmpty();
    }

    /** As diem/diem#9437 and ethereum/go-ethereum#22490. */
    @Test
    void whatNoEventHasTakenIsToldAgain() throws Exception {
        add(ONE, 0, 2, FEE);
        List<SignedTransaction> told = pool.untold();
        pool.taken(told.subList(0, 1), 0);
        pool.tidy(1_000, BASE_FEE);
        assertThat(pool.untold()).isEmpty();
        pool.tidy(11_000, BASE_FEE);
        assertThat(pool.untold()).containsExactly(told.get(1));
    }
}
