// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.Worlds;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.interpreter.TranslationRule;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nobody can tell from a result whether a node has translated a contract. */
@Tag("property")
@Tag("slow")
class TranslationTest {
    private static final long SEED = Long.getLong("seed", 20_261_224);
    private static final int PROGRAMS = Integer.getInteger("programs", 2_000);
    private static final long CACHE_BYTES = 1 << 26;
    private static final long MAX_GAS = 300_000;
    private static final Address CONTRACT = Address.ofHex("0x3000000000000000000000000000000000000003");

    private record Outcome(long gasUsed, Optional<HaltReason> halt, Bytes output, List<Log> logs, Word root) {}

    @Test
    void randomProgramsDoTheSameTranslated() throws InvalidTransactionException {
        Random random = new Random(SEED);
        int successes = 0;
        for (int i = 0; i < PROGRAMS; i++) {
            Bytes code = Bytes.wrap(LoopingPrograms.write(random));
            long gas = 22_000 + random.nextLong(MAX_GAS);
            Outcome interpreted = run(code, gas, new CodeCache(CACHE_BYTES));
            CodeCache atOnce = new CodeCache(CACHE_BYTES, Runnable::run, TranslationRule.AT_ONCE);
            assertThat(run(code, gas, atOnce))
                    .as("program %d of seed %d, all translated: %s", i, SEED, code)
                    .isEqualTo(interpreted);
            CodeCache afterOneRun = new CodeCache(CACHE_BYTES, Runnable::run, new TranslationRule(0, 1));
            run(code, gas, afterOneRun);
            assertThat(run(code, gas, afterOneRun))
                    .as("program %d of seed %d, translated after one run: %s", i, SEED, code)
                    .isEqualTo(interpreted);
            successes += interpreted.halt.isEmpty() ? 1 : 0;
        }
        assertThat(successes).as("some must get through").isBetween(PROGRAMS / 10, PROGRAMS);
    }

    private static Outcome run(Bytes code, long gas, CodeCache codes) throws InvalidTransactionException {
        InMemoryWorldState world = Worlds.rich();
        Worlds.deploy(world, CONTRACT, code);
        Journal journal = new Journal(world);
        TransactionResult result = Worlds.executor(journal, null, codes)
                .execute(Worlds.transaction(0, Optional.of(CONTRACT), 5, Bytes.ofHex("0102030405"), gas));
        journal.commit();
        return new Outcome(result.gasUsed(), result.halt(), result.output(), result.logs(), world.root());
    }
}
