// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.StakingCallsTest.ether;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.contracts.StakingCalls.Founder;
import net.statemesh.contracts.StakingCalls.Performance;
import net.statemesh.contracts.StakingCalls.Settings;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.interpreter.CallResult;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

/** The real bytecode in our own machine, from genesis through some epochs, as a node runs it. */
class StakingEpochsTest {
    private static final long DELAY_SECONDS = 86_400;
    private static final Address GOVERNOR = new Address(0, 0, 0x60);
    private static final Address CARL = new Address(0, 0, 0xc0);
    private static final long BLOCKS = 100;

    private final Network network = new Network(SystemContracts.STAKING, SystemContracts.FAUCET);
    private long epoch = 1;

    @Test
    void delegationsRewardsAndWithdrawalsGoTheirWay() {
        begin(2, 10);
        send(CARL, ether(1000), StakeCalls.delegate(2));
        IntStream.range(0, 5).forEach(_ -> seal(List.of()));
        network.mint(SystemContracts.STAKING.address(), ether(30));
        seal(List.of());

        send(CARL, Word.ZERO, StakeCalls.claimRewards(2));
        // a third of all stake was carl's
        assertThat(network.balance(CARL))
                .isBetween(ether(10).minus(Word.of(1L << 40)), ether(10).plus(Word.of(1L << 40)));

        send(CARL, Word.ZERO, StakeCalls.undelegate(2, ether(1000)));
        Bytes withdraw = StakeCalls.withdraw(1);
        assertThat(network.call(CARL, SystemContracts.STAKING, Word.ZERO, withdraw)
                        .isSuccess())
                .isFalse();
        IntStream.range(0, 4).forEach(_ -> seal(List.of()));
        network.timeSeconds += DELAY_SECONDS;
        send(CARL, Word.ZERO, withdraw);
        assertThat(network.balance(CARL)).isGreaterThan(ether(1009));
    }

    @Test
    void upgradeKeepsWeightsStakesRewardsWithdrawalsAndSlashings() {
        StakeViews views = new StakeViews(network.views(ContractsV2.STAKING));
        beginVersion1(3, 10);
        send(CARL, ether(500), StakeCalls.delegate(2));
        send(founder(3), Word.ZERO, StakeCalls.undelegate(3, ether(100)));
        seal(List.of(3L));
        send(CARL, Word.ZERO, StakeCalls.undelegate(2, ether(200)));
        network.mint(SystemContracts.STAKING.address(), ether(30));
        seal(List.of());
        List<ElectedValidator> elected = network.electedValidators();
        StakeViews.Delegation delegation = views.delegationOf(2, CARL);

        network.upgrade(false, founder(1), List.of());

        assertThat(views.delegationOf(2, CARL)).isEqualTo(delegation);
        network.timeSeconds += DELAY_SECONDS;
        send(founder(3), Word.ZERO, StakeCalls.withdraw(1));
        send(CARL, Word.ZERO, StakeCalls.withdraw(2));
        send(CARL, Word.ZERO, StakeCalls.claimRewards(2));
        assertThat(network.balance(founder(3))).isEqualTo(ether(90));
        assertThat(network.balance(CARL))
                .isGreaterThan(ether(200))
                .isEqualTo(ether(200).plus(delegation.rewardsWei()));
        seal(List.of());
        assertThat(network.electedValidators()).isEqualTo(elected);
        assertThat(new RegistryViews(network.views(ContractsV2.REGISTRY)).registrar())
                .isEqualTo(GOVERNOR);
    }

    @Test
    void proofOfPossessionBindsTheSignerToOneOwnerAndChain() {
        begin(1, 10);
        SigningKey signer = SigningKey.of(Word.of(5));
        for (Bytes proof : List.of(
                Bytes.EMPTY,
                StakeCalls.possessionProof(Network.CHAIN_ID, GOVERNOR, signer),
                StakeCalls.possessionProof(Network.CHAIN_ID + 1, CARL, signer))) {
            assertThat(network.errorOf(
                            CARL, ContractsV2.STAKING, ether(1), StakeCalls.createValidator(signer.address(), proof)))
                    .isEqualTo("NoProofOfPossession");
        }
        send(
                CARL,
                ether(1),
                StakeCalls.createValidator(
                        signer.address(), StakeCalls.possessionProof(Network.CHAIN_ID, CARL, signer)));
    }

    @Test
    void recoveryRemovesValidatorsAtOnceButNeverTheLast() {
        begin(3, 10);
        send(SystemContracts.SYSTEM, Word.ZERO, StakingCalls.deactivate(List.of(9L, 1L, 1L, 3L, 2L)));
        assertThat(network.electedValidators()).extracting(ElectedValidator::id).containsExactly(2L);
        send(founder(3), Word.ZERO, StakeCalls.reactivate(3));
        seal(List.of());
        assertThat(network.electedValidators()).hasSize(2).endsWith(new ElectedValidator(3, founder(3), 1));
    }

    @Test
    void aDoubleSignerIsOutFromTheNextEpochOn() {
        begin(3, 10);
        seal(List.of(2L));
        assertThat(network.electedValidators()).extracting(ElectedValidator::id).containsExactly(1L, 3L);
    }

    @Test
    void theGovernorsRequestIsTheEventThatTheNodeLooksFor() {
        begin(1, 10);
        CallResult result = send(GOVERNOR, Word.ZERO, StakeCalls.ABI.call("requestSeal"));
        assertThat(result.logs())
                .singleElement()
                .satisfies(log -> assertThat(log.topics()).containsExactly(StakingCalls.EPOCH_SEAL_REQUESTED));
    }

    @Test
    void theEndOfAnEpochCostsTheSameHoweverManyWantToValidate() {
        begin(200, 200);
        for (int id = 1; id <= 200; id++) {
            send(founder(id), Word.ZERO, StakeCalls.ABI.call("changeCommission", id, 500));
        }
        seal(List.of());
        seal(List.of());
        long first = sealBusyEpoch();
        long alone = sealBusyEpoch();
        for (int i = 0; i < 600; i++) {
            Address owner = new Address(2, 0, i);
            send(owner, ether(1), StakeCalls.ABI.call("createValidator", owner));
        }
        long crowded = sealBusyEpoch();

        assertThat(crowded).isLessThan(alone + alone / 10);
        assertThat(first).as("the first rewards write most slots").isLessThan(25_000_000);
    }

    /** One with rewards, and with new stake for everybody, which is what costs most. */
    private long sealBusyEpoch() {
        for (int id = 1; id <= 200; id++) {
            send(CARL, ether(id), StakeCalls.delegate(id));
        }
        network.mint(SystemContracts.STAKING.address(), ether(30));
        return seal(List.of());
    }

    @Test
    void theFaucetGivesWhatItWasToldTo() {
        network.mint(SystemContracts.FAUCET.address(), ether(100));
        network.succeed(
                SystemContracts.SYSTEM, SystemContracts.FAUCET, Word.ZERO, FaucetCalls.initialize(ether(5), 3600));
        Bytes drip = FaucetCalls.drip(CARL);
        network.succeed(GOVERNOR, SystemContracts.FAUCET, Word.ZERO, drip);
        assertThat(network.balance(CARL)).isEqualTo(ether(5));
        assertThat(network.call(GOVERNOR, SystemContracts.FAUCET, Word.ZERO, drip)
                        .isSuccess())
                .isFalse();
    }

    /** Founders have 1000 coins each. */
    private void begin(int founders, int maxValidators) {
        beginVersion1(founders, maxValidators);
        network.upgrade(false, founder(1), List.of());
    }

    private void beginVersion1(int founders, int maxValidators) {
        Settings settings = new Settings(GOVERNOR, ether(1), maxValidators, 15, 3000, 1000, DELAY_SECONDS);
        network.succeed(
                SystemContracts.SYSTEM,
                SystemContracts.STAKING,
                ether(1000L * founders),
                StakingCalls.initialize(
                        settings,
                        IntStream.range(0, founders)
                                .mapToObj(i -> new Founder(founder(i + 1), founder(i + 1), ether(1000)))
                                .toList()));
    }

    private static Address founder(int id) {
        return new Address(1, 0, id);
    }

    private CallResult send(Address sender, Word value, Bytes call) {
        return network.succeed(sender, SystemContracts.STAKING, value, call);
    }

    /** Everybody took part in every block; returns the gas. */
    private long seal(List<Long> culprits) {
        List<Performance> performances = network.electedValidators().stream()
                .map(each -> new Performance(each.id(), BLOCKS, culprits.contains(each.id())))
                .toList();
        network.timeSeconds++;
        network.succeed(
                SystemContracts.SYSTEM,
                SystemContracts.STAKING,
                Word.ZERO,
                StakingCalls.sealEpoch(epoch++, BLOCKS, performances));
        return network.gasUsed;
    }
}
