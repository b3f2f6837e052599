// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.CHAIN_ID;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static net.statemesh.contracts.TowerWorld.nodeKey;
import static net.statemesh.contracts.TowerWorld.operator;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;

class BondsTest {
    private static final Address KEY = nodeKey(1).address();
    private static final Bytes NOTICE = BondCalls.giveNotice(ZONE, KEY);
    private static final Bytes WITHDRAWAL = BondCalls.withdraw(ZONE, KEY);

    private final TowerWorld world = new TowerWorld(TowerWorld.rules(0, 2));
    private final BondViews bonds = new BondViews(world.network.views(ContractsV3.BONDS));

    private Bytes lock(int payer) {
        return BondCalls.lock(CHAIN_ID, operator(payer), ZONE, nodeKey(1), bonds.nonceOf(KEY));
    }

    private String send(int payer, long wei, Bytes input) {
        return world.network.errorOf(operator(payer), ContractsV3.BONDS, Word.of(wei), input);
    }

    private void assertReturned(long wei) {
        assertThat(send(1, 0, WITHDRAWAL)).isEmpty();
        assertThat(world.network.balance(operator(1))).isEqualTo(Word.of(wei));
        assertThat(world.network.balance(ContractsV3.BONDS.address())).isEqualTo(Word.ZERO);
        assertThat(bonds.bondOf(ZONE, KEY)).isEmpty();
        assertThat(send(1, 0, WITHDRAWAL)).isEqualTo("NoBond");
    }

    private void assertHeldFor(Duration notice) {
        world.network.timeSeconds += Duration.ofDays(30).toSeconds();
        assertThat(send(1, 0, WITHDRAWAL)).isEqualTo("BondHeld");
        assertThat(send(1, 0, NOTICE)).isEmpty();
        assertThat(bonds.bondOf(ZONE, KEY).orElseThrow().isLocked()).isFalse();
        world.network.timeSeconds += notice.toSeconds() - 1;
        assertThat(send(1, 0, WITHDRAWAL)).isEqualTo("BondHeld");
        assertThat(send(1, 0, NOTICE)).isEmpty();
        world.network.timeSeconds++;
    }

    @Test
    void onlyThePayerThatTheNodeKeyNamedControlsTheBond() {
        Bytes first = lock(1);
        assertThat(send(2, 0, first)).isEqualTo("NotSignedByNode");
        assertThat(send(1, 7, first)).isEmpty();
        assertThat(send(1, 0, first)).isEqualTo("NotSignedByNode");
        assertThat(send(2, 0, lock(2))).isEqualTo("BondOfAnotherPayer");
        assertThat(send(2, 0, NOTICE)).isEqualTo("BondOfAnotherPayer");
        assertThat(send(2, 0, WITHDRAWAL)).isEqualTo("BondOfAnotherPayer");
        assertThat(bonds.bondOf(ZONE, KEY)).contains(new Bond(operator(1), Word.of(7), Optional.empty()));
        assertThat(bonds.bondOf("other", KEY)).isEmpty();
    }

    @Test
    void applicantWaitsUntilTheZoneHasHadTimeToAdmitIt() {
        send(1, 7, lock(1));
        assertHeldFor(Duration.ofMinutes(5));
        assertReturned(7);
    }

    @Test
    void zoneCanHoldABondOnlyForTheNoticePeriod() {
        send(1, 7, lock(1));
        world.admit(ZONE, "node", 1);
        assertHeldFor(Duration.ofDays(7));
        world.administer(RegistryCalls.revoke(ZONE, KEY), RegistryCalls.admit(ZONE, "node", KEY));
        assertReturned(7);
        assertThat(send(1, 1, lock(1)))
                .as("a smaller bond cannot take its place")
                .isEqualTo("StillAdmitted");
        world.administer(RegistryCalls.revoke(ZONE, KEY));
        assertThat(send(1, 1, lock(1))).isEmpty();
    }

    @Test
    void revocationReleasesTheBondUnlessItIsLockedAgain() {
        send(1, 7, lock(1));
        world.admit(ZONE, "node", 1);
        world.administer(RegistryCalls.revoke(ZONE, KEY));
        send(1, 2, lock(1));
        assertThat(send(1, 0, WITHDRAWAL)).isEqualTo("BondHeld");
        world.administer(RegistryCalls.revoke(ZONE, KEY), RegistryCalls.admit(ZONE, "node", KEY));
        assertThat(send(1, 0, WITHDRAWAL)).isEqualTo("BondHeld");
        world.administer(RegistryCalls.revoke(ZONE, KEY));
        assertReturned(9);
    }
}
