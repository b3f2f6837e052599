// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.block.Upgrade;
import net.statemesh.ledger.block.Upgrades;
import net.statemesh.ledger.execution.BlockExecution;
import net.statemesh.ledger.execution.BlockHashHistory;
import net.statemesh.ledger.execution.CallOutcome;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LedgerUpgradeTest extends LedgerFixture {
    /** Returns the leading zeros of slot 0. */
    private static final Upgrade UPGRADE = new Upgrade(Fork.OSAKA, Map.of(CONTRACT, Bytes.ofHex("5f541e5f5260205ff3")));

    private ExecutedBlock upgrade() {
        return ledger.append(plan(List.of()).with(UPGRADE), _ -> true, (_, _) -> {});
    }

    @Test
    void upgradeKeepsStorageAndHoldsAfterARestart() throws Exception {
        append(List.of());
        upgrade();
        append(List.of());
        assertThat(reopen().ask(CONTRACT, Bytes.EMPTY).shared())
                .isEqualTo(Word.of(252).toBytes());
        assertThat(Upgrades.forkAt(store, 1)).isEqualTo(Fork.CANCUN);
        assertThat(Upgrades.of(store, 2)).isEqualTo(UPGRADE);
        assertThat(Upgrades.of(store, 3)).isNull();
    }

    @Test
    void rollbackUndoesAnUpgrade() {
        Word plain = append(List.of()).hash();
        ledger.removeHead(new Writes());
        assertThat(upgrade().hash()).isNotEqualTo(plain);
        ledger.removeHead(new Writes());
        assertThat(append(List.of()).hash()).isEqualTo(plain);
        assertThat(Upgrades.activations(store)).isEmpty();
    }

    @Test
    void everyBlockRecordsTheHashOfItsParent() {
        Word first = upgrade().hash();
        append(List.of());
        assertThat(ledger.ask(BlockHashHistory.ADDRESS, Bytes.wrap(Word.ONE.toBytes()))
                        .shared())
                .isEqualTo(first.toBytes());
    }

    @ParameterizedTest
    @CsvSource({"1808, 32, false", "1809, 32, true", "9999, 32, true", "10000, 32, false", "9999, 33, false"})
    void historyContractServesOnlyItsWindow(long number, int inputBytes, boolean isServed) {
        upgrade();
        Journal journal = new Journal(new StoredWorld(store, StoredWorld.HEAD));
        BlockHashHistory.record(journal, context(number + 1));
        Bytes input = Bytes.wrap(Arrays.copyOf(Word.of(number).toBytes(), inputBytes));
        CallOutcome outcome = new BlockExecution(engine, journal, context(10_000), null)
                .call(new SystemCall(BlockHashHistory.ADDRESS, Word.ZERO, input));
        assertThat(outcome.halt().isEmpty()).isEqualTo(isServed);
        assertThat(outcome.output()).isEqualTo(isServed ? input : Bytes.EMPTY);
    }

    @Test
    void prunedStoreStopsGrowing() throws Exception {
        List<Integer> sizes = new ArrayList<>();
        for (int block = 0; block < 300; block++) {
            append(List.of(signed(block, CONTRACT, 0, input(Word.ONE, Word.of(block)))));
            prune();
            if (block >= 290) {
                sizes.add(contents(Table.values()).size());
            }
        }
        assertThat(sizes).containsOnly(sizes.getFirst());
        assertThat(Ledger.oldestBlock(store)).isEqualTo(300 - 256);
        assertThat(reopen().head()).isEqualTo(ledger.head());
    }

    private void prune() {
        ledger.forgetStatesBefore(ledger.head().number(), 10);
        ledger.forgetBlocksBefore(ledger.head().number(), 10);
    }

    /** The hash of each earlier block is its number. */
    private BlockContext context(long number) {
        return BlockExecution.context(engine, number, plan(List.of()), Word::of).with(Fork.OSAKA);
    }
}
