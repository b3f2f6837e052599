// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Bloom;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.junit.jupiter.api.Test;

/** Appending blocks, finding them, and reopening the store. */
class LedgerTest extends LedgerFixture {
    @Test
    void blockIsFoundByNumberHashTransactionAndLog() throws InvalidTransactionException {
        ExecutedBlock first = appendRandomBlock();
        ExecutedBlock empty = append(List.of());
        appendRandomBlock();
        BlockStore.Position position =
                BlockStore.find(store, first.transactions().get(2).hash());

        assertThat(empty.header().parentHash()).isEqualTo(first.hash());
        assertThat(BlockStore.header(store, 1)).isEqualTo(first.header());
        assertThat(BlockStore.numberOf(store, empty.hash())).hasValue(2);
        assertThat(position).isEqualTo(new BlockStore.Position(1, 2));
        assertThat(BlockStore.transaction(store, position))
                .isEqualTo(first.transactions().get(2));
        assertThat(BlockStore.receipt(store, position).firstLogIndex()).isEqualTo(1);
        assertThat(BlockStore.blocksWithLogsOf(store, CONTRACT, 0, 3)).containsExactly(1L, 3L);
        assertThat(Bloom.mayContain(first.header().logsBloom(), CONTRACT)).isTrue();
        assertThat(Bloom.mayContain(empty.header().logsBloom(), CONTRACT)).isFalse();
    }

    @Test
    void invalidTransactionIsSkippedAndWhatDoesNotFitIsLeftForTheNextBlock() throws InvalidTransactionException {
        SignedTransaction early = signed(99, recipient(1), 1, Bytes.EMPTY);
        List<SignedTransaction> transactions = new ArrayList<>(List.of(early));
        for (int nonce = 0; nonce < 20; nonce++) {
            transactions.add(signed(nonce, recipient(1), 1, Bytes.EMPTY));
        }

        ExecutedBlock block = append(transactions);

        // After 15 payments of 21,000 gas, less than the 100,000 that the next one reserves is left.
        assertThat(block.transactions()).isEqualTo(transactions.subList(1, 16));
        assertThat(block.header().gasUsed()).isEqualTo(15 * 21_000);
        assertThat(block.taken()).isEqualTo(16);
        assertThat(block.skipped()).containsExactly(new ExecutedBlock.Skipped(early, Rejection.NONCE_TOO_HIGH));
        assertThat(BlockStore.find(store, early.hash())).isNull();
    }

    @Test
    void unwantedBlockAndQueriesWriteNothing() throws InvalidTransactionException {
        Map<String, String> before = contents(Table.values());

        ledger.append(plan(List.of(signed(0, recipient(1), 1, Bytes.EMPTY))), _ -> false, (_, _) -> {});
        ledger.ask(CONTRACT, input(Word.ONE, Word.ONE));

        assertThat(ledger.head().number()).isZero();
        assertThat(contents(Table.values())).isEqualTo(before);
    }

    @Test
    void reopenedLedgerContinuesFromItsHead() throws InvalidTransactionException, WrongChainException {
        ExecutedBlock last = appendRandomBlocks().getLast();
        ledger.forgetStatesBefore(5, BLOCKS);

        ledger = reopen();

        assertThat(ledger.head()).isEqualTo(last.header());
        assertThat(Ledger.oldestState(store)).isEqualTo(5);
        assertThat(appendRandomBlock().header().stateRoot())
                .isEqualTo(expected.getLast().root());
        ledger.removeHead(new Writes());
        assertThat(reopen().head()).isEqualTo(last.header());
    }

    @Test
    void storeOfAnotherChainIsRefusedAndLeftUnchanged() throws InvalidTransactionException {
        appendRandomBlock();
        Map<String, String> before = contents(Table.values());

        assertThatThrownBy(() -> Ledger.open(store, engine, genesis(1))).isInstanceOf(WrongChainException.class);
        assertThat(contents(Table.values())).isEqualTo(before);
    }
}
