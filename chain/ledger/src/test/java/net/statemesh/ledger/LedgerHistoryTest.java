// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.state.StateProof;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.junit.jupiter.api.Test;

/** Earlier states: reading and proving them, pruning them, and rolling back to them. */
class LedgerHistoryTest extends LedgerFixture {
    private static final List<Word> ALL_SLOTS =
            LongStream.range(0, SLOTS).mapToObj(Word::of).toList();

    private void assertStatesFrom(int first) {
        long head = ledger.head().number();
        for (int block = first; block <= head; block++) {
            InMemoryWorldState model = expected.get(block);
            StoredWorld stored = new StoredWorld(store, block);
            assertThat(BlockStore.header(store, block).stateRoot())
                    .as("root of %d", block)
                    .isEqualTo(model.root());
            assertThat(stored.account(KEY.address())).isEqualTo(model.account(KEY.address()));
            for (int paid = 1; paid <= BLOCKS; paid++) {
                assertThat(stored.account(recipient(paid))).isEqualTo(model.account(recipient(paid)));
            }
            StateProof proof = StateProof.of(store, head, block, CONTRACT, ALL_SLOTS);
            InMemoryWorldState.Proof modelProof = model.prove(CONTRACT, ALL_SLOTS);
            assertThat(proof.values())
                    .as("slots after %d", block)
                    .isEqualTo(ALL_SLOTS.stream()
                            .map(slot -> model.storage(CONTRACT, slot))
                            .toList());
            assertThat(proof.accountProof()).isEqualTo(modelProof.accountProof());
            assertThat(proof.storageProofs()).isEqualTo(modelProof.storageProofs());
        }
    }

    @Test
    void stateOfEveryBlockCanBeReadAndProven() throws InvalidTransactionException {
        appendRandomBlocks();

        assertStatesFrom(0);
    }

    @Test
    void pruningProceedsInBoundedStepsAndKeepsLaterStates() throws InvalidTransactionException {
        appendRandomBlocks();

        for (int oldest : List.of(3, 6, 8, 8)) {
            ledger.forgetStatesBefore(8, 3);
            assertThat(Ledger.oldestState(store)).isEqualTo(oldest);
            assertStatesFrom(oldest);
        }
    }

    @Test
    void pruningEverythingFreesTheHistoryButKeepsBlocksAndTheHeadState() throws InvalidTransactionException {
        List<ExecutedBlock> blocks = appendRandomBlocks();
        ledger.forgetStatesBefore(Long.MAX_VALUE, Integer.MAX_VALUE);

        assertThat(Ledger.oldestState(store)).isEqualTo(BLOCKS);
        assertThat(contents(Table.HISTORY, Table.CHANGES).keySet())
                .as("only the entries of the genesis remain")
                .allMatch(key -> key.endsWith("0".repeat(2 * Long.BYTES)));
        assertThat(BlockStore.receipts(store, 1)).isEqualTo(blocks.getFirst().receipts());
        assertStatesFrom(BLOCKS);
    }

    @Test
    void rollbackRestoresEveryTableExactly() throws InvalidTransactionException {
        List<Map<String, String>> before = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            before.add(contents(Table.values()));
            appendRandomBlock();
        }

        for (Map<String, String> earlier : before.reversed()) {
            ledger.removeHead(new Writes());
            assertThat(contents(Table.values())).isEqualTo(earlier);
        }
        assertThatIllegalStateException().isThrownBy(() -> ledger.removeHead(new Writes()));
    }

    @Test
    void blockThatWasRolledBackCanBeAppendedAgain() throws InvalidTransactionException {
        ExecutedBlock last = appendRandomBlocks().getLast();
        ledger.removeHead(new Writes());

        assertThat(append(last.transactions()).hash()).isEqualTo(last.hash());
        assertStatesFrom(0);
    }

    @Test
    void rollbackStopsAtTheOldestStateAndChangesNothingThere() throws InvalidTransactionException {
        appendRandomBlocks();
        ledger.forgetStatesBefore(BLOCKS - 1, BLOCKS);
        ledger.removeHead(new Writes());
        Map<String, String> before = contents(Table.values());

        assertThatIllegalStateException().isThrownBy(() -> ledger.removeHead(new Writes()));
        assertThat(contents(Table.values())).isEqualTo(before);
        assertStatesFrom(BLOCKS - 1);
    }
}
