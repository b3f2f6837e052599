// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.interpreter.TranslationRule;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.state.Delegation;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same code under both forks. {@code tests/anvil} compares the Osaka rules with another implementation. */
class OsakaTest extends ExecutionFixture {
    private static final long CACHE_BYTES = 1 << 20;

    @ParameterizedTest
    @CsvSource({"0, 255", "63, 192", "64, 191", "128, 127", "255, 0", "256, 256"})
    void clzExistsFromOsakaOnEvenWithOneCacheForBothForks(int shift, int zeros) throws Exception {
        Worlds.deploy(world, CONTRACT, code("6001 61%04x 1b 1e".formatted(shift) + RETURN_TOP));
        for (CodeCache codes : List.of(
                new CodeCache(CACHE_BYTES), new CodeCache(CACHE_BYTES, Runnable::run, TranslationRule.AT_ONCE))) {
            for (int round = 0; round < 2; round++) {
                assertThat(call(Fork.CANCUN, codes, CONTRACT, "").halt()).contains(HaltReason.INVALID_OPCODE);
                TransactionResult result = call(Fork.OSAKA, codes, CONTRACT, "");
                assertThat(word(result)).isEqualTo(Word.of(zeros));
                assertThat(result.gasUsed()).isEqualTo(TRANSACTION_GAS + 9 + 5 + 13);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"000b", "0011", "0100"})
    void newPrecompilesAreColdAccountsUnderCancun(String address) throws Exception {
        Worlds.deploy(world, CONTRACT, code("61" + address + "31"));
        assertThat(call(Fork.CANCUN, CONTRACT, "").gasUsed()).isEqualTo(TRANSACTION_GAS + 3 + 2_600);
        assertThat(call(Fork.OSAKA, CONTRACT, "").gasUsed()).isEqualTo(TRANSACTION_GAS + 3 + 100);
    }

    @Test
    void dataHasAFloorPrice() throws Exception {
        assertThat(call(Fork.CANCUN, CONTRACT, "0001").gasUsed()).isEqualTo(TRANSACTION_GAS + 20);
        assertThat(call(Fork.OSAKA, CONTRACT, "0001").gasUsed()).isEqualTo(TRANSACTION_GAS + 50);
        assertThatThrownBy(() -> call(Fork.OSAKA, CONTRACT, "01".repeat(2_000)))
                .hasMessageContaining("at least 101000");
    }

    @Test
    void delegationIsFollowedOnceAndOnlyFromOsakaOn() throws Exception {
        Address first = new Address(0, 1, 1);
        Address second = new Address(0, 1, 2);
        Worlds.deploy(world, CONTRACT, code("30" + RETURN_TOP));
        Worlds.deploy(world, first, Delegation.to(CONTRACT));
        Worlds.deploy(world, second, Delegation.to(first));
        assertThat(word(call(Fork.OSAKA, first, ""))).isEqualTo(first.toWord());
        assertThat(call(Fork.OSAKA, second, "").halt()).contains(HaltReason.INVALID_OPCODE);
        assertThat(call(Fork.CANCUN, first, "").halt()).contains(HaltReason.INVALID_OPCODE);
    }

    @Test
    void blsPairingIsBilinear() throws Exception {
        String minusTwo = "73eda753299d7d483339d80809a1d80553bda402fffe5bfefffffffeffffffff";
        String p = precompile(0x10, "00".repeat(63) + "07");
        String q = precompile(0x11, "00".repeat(127) + "07");
        String doubled = precompile(0x0b, p + p) + q;
        assertThat(precompile(0x0f, doubled + p + precompile(0x0e, q + minusTwo)))
                .endsWith("01");
        assertThat(precompile(0x0f, doubled + p + q)).endsWith("00");
    }

    private static String precompile(int address, String input) {
        return EthereumPrecompiles.cancun()
                .in(Fork.OSAKA)
                .at(new Address(0, 0, address))
                .run(code(input))
                .orElseThrow()
                .toString()
                .substring(2);
    }

    private TransactionResult call(Fork fork, Address to, String data) throws Exception {
        return call(fork, new CodeCache(CACHE_BYTES), to, data);
    }

    private TransactionResult call(Fork fork, CodeCache codes, Address to, String data) throws Exception {
        return Worlds.executor(new Journal(world), null, codes, fork)
                .execute(Worlds.transaction(0, Optional.of(to), 0, code(data), GAS_LIMIT));
    }
}
