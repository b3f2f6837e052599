// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.MIN_BALANCE;
import static net.statemesh.contracts.TowerWorld.REGION;
import static net.statemesh.contracts.TowerWorld.REWARD;
import static net.statemesh.contracts.TowerWorld.TOWERS;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static net.statemesh.contracts.TowerWorld.nodeKey;
import static net.statemesh.contracts.TowerWorld.operator;
import static net.statemesh.contracts.TowerWorld.registration;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

/** Only admitted and bonded towers earn, and they earn for their owners. */
class TowerAdmissionTest {
    private static final int OWNER = 9;

    private final TowerWorld world = new TowerWorld(TowerWorld.rules(0, 2)).believingAllProofs();

    private void assertRefused(Admission reason) {
        assertThat(world.registry.admissionOf(ZONE, "node-1", nodeKey(1).address(), operator(1)))
                .isEqualTo(reason);
        assertThat(world.send(1, MIN_BALANCE, registration(1, ZONE))).isEqualTo("NotAdmitted");
    }

    @Test
    void registrationNeedsALiveZoneAnAdmissionUnderItsNameAndTheBond() {
        world.setBalance(1, MIN_BALANCE);
        assertRefused(Admission.UNKNOWN_ZONE);
        world.administer(RegistryCalls.createZone(ZONE, REGION));
        assertRefused(Admission.PLANNED_ZONE);
        world.administer(RegistryCalls.setLive(ZONE, true));
        world.admit(ZONE, "another-name", 1);
        assertRefused(Admission.NOT_ADMITTED);
        world.administer(RegistryCalls.revoke(ZONE, nodeKey(1).address()));
        assertRefused(Admission.REVOKED);
        world.admit(ZONE, "node-1", 1);

        for (long bond : List.of(0L, MIN_BALANCE - 1, MIN_BALANCE + 1)) {
            assertThat(world.send(1, bond, registration(1, ZONE))).isEqualTo("WrongBond");
        }
        assertThat(world.send(1, MIN_BALANCE, registration(1, ZONE))).isEmpty();
    }

    @Test
    void revokedTowerStopsEarningIsJailedAndGetsItsBondBack() {
        world.register(1, 2);
        world.slots(8, 1, 2);
        world.administer(RegistryCalls.revoke(ZONE, nodeKey(2).address()));
        world.slots(1, 1);

        assertThat(world.prove(2)).isEqualTo("NotAdmitted");
        world.endEpoch();
        assertThat(world.elected(ZONE)).containsExactly("node-1");
        assertThat(world.tower(2).judgement().verdict()).isEqualTo(Tower.Verdict.JAILED);
        assertThat(world.send(2, TowerCalls.deregister())).isEmpty();
        assertThat(world.network.balance(operator(2))).isEqualTo(Word.of(2 * MIN_BALANCE + 8 * REWARD));
    }

    @Test
    void ownerGetsRewardsAndBondAndTheOperatorKeyCannotRedirectThem() {
        world.register(1);
        assertThat(world.send(OWNER, TowerCalls.acceptTower(operator(1)))).isEqualTo("NotAuthorized");
        assertThat(world.send(OWNER, TowerCalls.retire(operator(1)))).isEqualTo("NotAuthorized");
        assertThat(world.send(1, TowerCalls.offerTower(operator(1), operator(OWNER))))
                .isEmpty();
        assertThat(world.send(OWNER, TowerCalls.acceptTower(operator(1)))).isEmpty();
        assertThat(world.send(1, TowerCalls.offerTower(operator(1), operator(1))))
                .isEqualTo("NotAuthorized");

        world.slots(3, 1);
        world.network.baseFee = Word.ONE; // The refund of gas now takes the whole reward.
        world.slots(1, 1);
        assertThat(world.send(1, TowerCalls.deregister())).isEmpty();

        assertThat(world.send(OWNER, TowerCalls.retire(operator(1)))).isEqualTo("NoTower");
        assertThat(world.network.balance(operator(OWNER))).isEqualTo(Word.of(MIN_BALANCE + 3 * REWARD));
        assertThat(world.network.balance(operator(1))).isEqualTo(Word.of(MIN_BALANCE + REWARD));
    }

    @Test
    void rewardsAreNeverPaidFromBonds() {
        TowerWorld late = new TowerWorld(TowerWorld.rules(2, 2)).believingAllProofs();
        late.register(1);
        for (long minted : List.of(0L, 0L, REWARD)) {
            late.network.succeed(SystemContracts.SYSTEM, TOWERS, Word.of(minted), TowerCalls.beginSlot());
        }

        assertThat(List.of(late.prove(1), late.prove(1), late.prove(1))).containsOnly("");
        assertThat(late.network.balance(TOWERS.address())).isEqualTo(Word.of(MIN_BALANCE));
    }
}
