// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.MIN_BALANCE;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restarts and outages, with the rules of a local zone. */
class TowerOutagesTest {
    private final TowerWorld world = new TowerWorld(
                    new TowerRules(5, 2, 6, 5_000, 5_000, 1, 100, 17_280, 1, Word.of(MIN_BALANCE), Word.ONE))
            .believingAllProofs();
    private int slot;

    @BeforeEach
    void electThreeTowers() {
        world.register(1, 2, 3);
        live(12, 1, 2, 3);
    }

    /** Returns the size of the smallest node set in these slots. An epoch has twelve, and towers catch up as the Tower Service does. */
    private int live(int slots, int... provers) {
        int smallest = 3;
        for (int i = 0; i < slots; i++) {
            world.slots(1, provers);
            slot++;
            for (int number : provers) {
                while (world.tower(number).lastSlot() < slot) {
                    assertThat(world.prove(number)).isEmpty();
                }
            }
            if (slot % 12 == 0) {
                world.endEpoch();
                smallest = Math.min(smallest, world.elected(ZONE).size());
            }
        }
        return smallest;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 6, 9})
    void staggeredRestartOfAZoneJailsNoTower(int slotsIntoTheEpoch) {
        live(slotsIntoTheEpoch, 1, 2, 3);

        assertThat(List.of(live(2, 3), live(20), live(3, 1), live(3, 1, 2), live(15, 1, 2, 3)))
                .containsOnly(3);
    }

    @ParameterizedTest
    @CsvSource({"360, 3", "0, 1"})
    void lateTowersAreExcusedOnlyIfTheChainHasRestarted(int downSeconds, int elected) {
        live(1, 1, 2, 3);
        world.network.timeSeconds += downSeconds;
        live(6, 1);

        assertThat(live(12, 1, 2, 3)).isEqualTo(elected);
    }

    @Test
    void towerThatDoesNotReturnWithItsZoneIsJailed() {
        live(12);
        live(24, 1, 2);

        assertThat(world.elected(ZONE)).containsExactly("node-1", "node-2");
    }

    @Test
    void abandonedZoneIsNotExcusedForEver() {
        assertThat(live(60)).isEqualTo(3);
        assertThat(live(12)).isZero();
    }
}
