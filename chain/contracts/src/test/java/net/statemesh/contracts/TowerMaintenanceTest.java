// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.MIN_BALANCE;
import static net.statemesh.contracts.TowerWorld.REWARD;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what four hours without proofs cost a tower, with the rules of a public network and a vacancy in the node set. */
class TowerMaintenanceTest {
    private static final int EPOCH_SLOTS = 24;
    private static final int PAUSE_SLOTS = 24;
    private static final int SENTENCE_EPOCHS = 6;

    /** A zone excuses a node for this long after the end of the longest pause. */
    private static final int EXCUSED_SLOTS = (SENTENCE_EPOCHS + 2) * EPOCH_SLOTS;

    private final TowerWorld world = new TowerWorld(new TowerRules(
                    600, 1, 12, 5_000, 5_000, SENTENCE_EPOCHS, 100, 1_008, 1, Word.of(MIN_BALANCE), Word.of(REWARD)))
            .believingAllProofs();
    private int slot;

    /** Returns the longest sentence of the first tower in these slots. */
    private int live(int slots, int... provers) {
        int longest = 0;
        for (int i = 0; i < slots; i++) {
            world.slots(1, provers);
            slot++;
            if (slot % EPOCH_SLOTS == 0) {
                world.endEpoch();
                longest = Math.max(longest, world.tower(1).judgement().sentenceEpochs());
            }
        }
        return longest;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 6, 12, 18})
    void repeatedSentencesCostOnlyTheMissedProofs(int slotsIntoTheEpoch) {
        Address operator = TowerWorld.operator(1);
        world.register(1, 2);
        live(EPOCH_SLOTS + slotsIntoTheEpoch, 1, 2);

        for (long pauses = 1; pauses <= 2; pauses++) {
            int sentence = Math.max(live(PAUSE_SLOTS, 2), live(EXCUSED_SLOTS, 1, 2));

            long proofs = slot - pauses * PAUSE_SLOTS;
            assertThat(sentence).isEqualTo(SENTENCE_EPOCHS);
            assertThat(world.tower(1).height()).isEqualTo(proofs);
            assertThat(world.network.balance(operator)).isEqualTo(Word.of(MIN_BALANCE + proofs * REWARD));
            assertThat(world.views.holdingOf(operator).bondWei()).isEqualTo(Word.of(MIN_BALANCE));
            assertThat(world.elected(ZONE)).containsExactly("node-1", "node-2");
        }
    }
}
