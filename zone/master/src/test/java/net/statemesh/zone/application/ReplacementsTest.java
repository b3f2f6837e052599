// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.zone.PlayedNode;
import org.junit.jupiter.api.Test;

class ReplacementsTest {
    @Test
    void onlyNodesThatTakeReplicasAreLeftForThem() {
        assertThat(Replacements.openNodes(List.of(
                        PlayedNode.with("Ready=True"),
                        PlayedNode.with("Ready=True", "Alive=Unknown"),
                        PlayedNode.with("Ready=False"),
                        PlayedNode.with("Ready=True", "Elected=False"),
                        PlayedNode.with("Ready=True", "Alive=False"),
                        PlayedNode.cordoned("Ready=True"))))
                .isEqualTo(2);
    }

    @Test
    void whereNoNodeIsOpenSomeReplicasSayWhatTheyWaitFor() {
        assertThat(Replacements.openNodes(List.of(PlayedNode.cordoned("Ready=True"))))
                .isEqualTo(1);
    }
}
