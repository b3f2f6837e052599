// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.contracts.StakingCalls.Founder;
import net.statemesh.contracts.StakingCalls.Performance;
import net.statemesh.contracts.StakingCalls.Settings;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

class StakingCallsTest {
    private static final Address OWNER = new Address(0, 0, 0xa);
    private static final Settings SETTINGS = new Settings(OWNER, ether(100), 10, 15, 3000, 1000, 86_400);
    private static final List<Founder> FOUNDERS = List.of(
            new Founder(OWNER, new Address(0, 0, 0x51), ether(3000)),
            new Founder(OWNER, new Address(0, 0, 0x52), ether(1000)));

    private final Network network = new Network(SystemContracts.STAKING);

    static Word ether(long amount) {
        return Word.of(BigInteger.valueOf(amount).multiply(BigInteger.TEN.pow(18)));
    }

    @Test
    void foundersValidateFromGenesisOn() {
        begin();

        List<ElectedValidator> elected = network.electedValidators();

        assertThat(elected).extracting(ElectedValidator::id).containsExactly(1L, 2L);
        assertThat(elected)
                .extracting(ElectedValidator::signer)
                .containsExactly(FOUNDERS.get(0).signer(), FOUNDERS.get(1).signer());
        assertThat((double) elected.get(0).weight() / elected.get(1).weight()).isBetween(2.99999, 3.00001);
    }

    @Test
    void epochsAreSealedInTheirOrder() {
        begin();
        Bytes first =
                StakingCalls.sealEpoch(1, 100, List.of(new Performance(1, 100, false), new Performance(2, 50, false)));

        network.succeed(SystemContracts.SYSTEM, SystemContracts.STAKING, ether(1), first);

        assertThat(network.electedValidators()).hasSize(2);
        assertThat(network.call(SystemContracts.SYSTEM, SystemContracts.STAKING, Word.ZERO, first)
                        .isSuccess())
                .isFalse();
    }

    @Test
    void bytesThatAreNoAnswerAreRefused() {
        assertThatThrownBy(() -> StakingCalls.decodeElectedValidators(Bytes.ofHex("0x01")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("do not encode (uint32[],address[],uint32[])");
    }

    private void begin() {
        network.succeed(
                SystemContracts.SYSTEM,
                SystemContracts.STAKING,
                ether(4000),
                StakingCalls.initialize(SETTINGS, FOUNDERS));
    }
}
