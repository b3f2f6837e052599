// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.evm.Worlds;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import org.junit.jupiter.api.Test;

class CodeCacheTest {
    private static final Address CONTRACT = Address.ofHex("0x3000000000000000000000000000000000000003");
    /** Counts down from 255. */
    private static final Bytes LOOP = Bytes.ofHex("60ff5b60019003806002570000");

    private final List<Runnable> work = new ArrayList<>();
    private final CodeCache codes = new CodeCache(1 << 20, work::add);
    private final InMemoryWorldState world = Worlds.rich();
    private long nonce;

    private void call() throws Exception {
        Journal journal = new Journal(world);
        Worlds.executor(journal, null, codes)
                .execute(Worlds.transaction(nonce++, Optional.of(CONTRACT), 0, Bytes.EMPTY, 100_000));
        journal.commit();
    }

    @Test
    void codeIsTranslatedOnceItHasPaidForIt() throws Exception {
        Worlds.deploy(world, CONTRACT, LOOP);
        call();
        assertThat(work).as("one call pays for little").isEmpty();
        while (work.isEmpty()) {
            assertThat(nonce).as("calls without a translation").isLessThan(100);
            call();
        }
        Code code = codes.get(Keccak256.hash(LOOP.shared()), LOOP, Fork.CANCUN);
        assertThat(code.interpretedGas).isGreaterThanOrEqualTo(TranslationRule.WHEN_HOT.gasPerByte() * LOOP.size());
        assertThat(code.translated)
                .as("nothing is translated by the thread that runs transactions")
                .isNull();
        work.removeFirst().run();
        assertThat(code.translated).isNotNull();
        long interpreted = code.interpretedGas;
        call();
        assertThat(code.interpretedGas - interpreted)
                .as("gas that the interpreter still spends")
                .isLessThan(100);
    }

    @Test
    void aLoopInCodeThatRanOnceIsTranslated() throws Exception {
        Bytes longLoop = Bytes.ofHex("61ffff5b60019003806003570000");
        Worlds.deploy(world, CONTRACT, longLoop);
        Journal journal = new Journal(world);
        Worlds.executor(journal, null, codes)
                .execute(Worlds.transaction(nonce++, Optional.of(CONTRACT), 0, Bytes.EMPTY, 10_000_000));
        work.removeFirst().run();
        assertThat(codes.get(Keccak256.hash(longLoop.shared()), longLoop, Fork.CANCUN).translated)
                .isNotNull();
    }
}
