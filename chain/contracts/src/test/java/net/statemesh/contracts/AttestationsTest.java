// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.MIN_BALANCE;
import static net.statemesh.contracts.TowerWorld.REGISTRAR;
import static net.statemesh.contracts.TowerWorld.REWARD;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static net.statemesh.contracts.TowerWorld.nodeKey;
import static net.statemesh.contracts.TowerWorld.operator;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

/** Version 3 on the storage that the frozen bytecode of version 2 has written. */
class AttestationsTest {
    private final TowerWorld world = upgraded();

    private static TowerWorld upgraded() {
        TowerWorld world = new TowerWorld(TowerWorld.rules(0, 2), 2).believingAllProofs();
        world.register(1, 2, 3);
        world.slots(1, 1, 2, 3);
        List<Tower> before = world.views.towersIn(ZONE);
        world.network.upgradeToVersion3();
        assertThat(world.views.towersIn(ZONE)).isEqualTo(before);
        assertThat(world.registry.nodeKeyOf(ZONE, "node-1")).contains(nodeKey(1).address());
        return world;
    }

    private static List<Address> keys(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> nodeKey(number).address())
                .toList();
    }

    private String send(Address sender, Bytes input) {
        return world.network.errorOf(sender, ContractsV3.REGISTRY, Word.ZERO, input);
    }

    private String why(int number) {
        return world.registry
                .attestationOf(ZONE)
                .whyUnrewarded(nodeKey(number).address(), world.views.clock().slot())
                .orElse("");
    }

    @Test
    void towerGrowsWithoutAnAttestationButEarnsOnlyWithOne() {
        world.slots(2, 1, 2);
        assertThat(why(1)).contains("has not attested");
        world.administer(RegistryCalls.attest(ZONE, keys(1), keys()));
        world.slots(3, 1, 2);
        assertThat(why(2)).contains("not ready");
        world.administer(RegistryCalls.attest(ZONE, keys(), keys(1)));
        world.slots(2, 1, 2);

        assertThat(world.tower(1).earnedWei()).isEqualTo(Word.of(4 * REWARD));
        assertThat(world.tower(2).earnedWei()).isEqualTo(Word.of(REWARD));
        assertThat(world.tower(2).height()).isEqualTo(8);
    }

    @Test
    void expiryStopsRewardsButJailsAndDisplacesNobody() {
        world.administer(RegistryCalls.attest(ZONE, keys(1, 2), keys()));
        world.slots(Attestation.VALID_SLOTS - 1, 1, 2, 3);
        assertThat(why(1)).isEmpty();
        world.slots(1, 1, 2, 3);
        assertThat(why(1)).contains("expired in slot 61");
        world.endEpoch();

        assertThat(world.tower(1).earnedWei()).isEqualTo(Word.of(60 * REWARD));
        assertThat(world.elected(ZONE)).containsExactly("node-1", "node-2");
        assertThat(world.tower(3).judgement().verdict()).isEqualTo(Tower.Verdict.CANDIDATE);

        assertThat(send(REGISTRAR, RegistryCalls.attest(ZONE, keys(), keys()))).isEmpty();
        assertThat(world.network.gasUsed).isLessThan(25_000);
        world.slots(1, 1);
        assertThat(world.tower(1).earnedWei()).isEqualTo(Word.of(61 * REWARD));
    }

    @Test
    void towerWithoutServiceFillsOnlyAVacancy() {
        for (int epoch = 0; epoch < 12; epoch++) {
            int idle = 1 + epoch % 3;
            world.administer(RegistryCalls.attest(ZONE, keys(1, 2, 3), keys(idle)));
            world.slots(4, 1, 2, 3);
            world.endEpoch();
            assertThat(world.elected(ZONE)).hasSize(2).doesNotContain("node-" + idle);
        }
        world.administer(RegistryCalls.attest(ZONE, keys(), keys(2, 3)));
        world.slots(4, 1, 2, 3);
        world.endEpoch();
        assertThat(world.elected(ZONE)).hasSize(2).contains("node-1");
    }

    @Test
    void laterRewardsRefundTheGasOfUnrewardedProofsBeforeTheOwnerEarns() {
        assertThat(world.send(1, TowerCalls.offerTower(operator(1), operator(9))))
                .isEmpty();
        assertThat(world.send(9, TowerCalls.acceptTower(operator(1)))).isEmpty();
        world.network.baseFee = Word.ONE;
        world.slots(1, 1);
        world.network.baseFee = Word.ZERO;
        world.administer(RegistryCalls.attest(ZONE, keys(1), keys()));
        world.slots(2, 1);

        assertThat(world.network.balance(operator(1))).isEqualTo(Word.of(MIN_BALANCE + 3 * REWARD));
        assertThat(world.network.balance(operator(9))).isEqualTo(Word.ZERO);
    }

    @Test
    void gasOfUnrewardedProofsCountsTowardsTheMinimumBalance() {
        world.slots(3, 1, 2);
        world.network.baseFee = Word.ONE;
        world.slots(1, 1, 2);
        world.network.baseFee = Word.ZERO;
        world.setBalance(1, MIN_BALANCE - 100_000);
        world.setBalance(2, 100_000);
        world.endEpoch();

        assertThat(world.elected(ZONE)).containsExactly("node-1");
        assertThat(world.tower(2).judgement().verdict()).isEqualTo(Tower.Verdict.BALANCE_TOO_LOW);
    }

    @Test
    void attesterCanOnlyAttestAndOnlyForTheOwnerThatAppointedIt() {
        Bytes renewal = RegistryCalls.attest(ZONE, keys(), keys());
        Bytes appointment = RegistryCalls.appointAttester(ZONE, operator(8));
        assertThat(send(operator(8), renewal)).isEqualTo("NotAuthorized");
        assertThat(send(operator(8), appointment)).isEqualTo("NotAuthorized");

        world.network.succeed(REGISTRAR, ContractsV3.REGISTRY, Word.of(5), appointment);
        assertThat(world.network.balance(operator(8))).isEqualTo(Word.of(5));
        assertThat(send(operator(8), renewal)).isEmpty();
        assertThat(send(operator(8), RegistryCalls.revoke(ZONE, nodeKey(1).address())))
                .isEqualTo("NotAuthorized");

        world.administer(RegistryCalls.offerOwnership(RegistryEntry.Kind.ZONE, ZONE, operator(9)));
        assertThat(send(operator(9), RegistryCalls.acceptOwnership(RegistryEntry.Kind.ZONE, ZONE)))
                .isEmpty();
        assertThat(send(operator(8), renewal)).isEqualTo("NotAuthorized");
    }
}
