// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.TowerClock;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstElectionTest {
    private static final TowerRules RULES =
            new TowerRules(5, 2, 6, 5_000, 5_000, 1, 100, 17_280, 5_000, Word.ZERO, Word.ZERO);

    /** Epoch 10 begins at second 600, with slot 120. At its end slots 118 to 129 are judged, of which a candidate has seven. */
    @ParameterizedTest
    @CsvSource({"60,120,10", "60,122,10", "60,123,11", "60,131,11", "10,120,15"})
    void towerNeedsMoreThanHalfOfTheSlotsThatAreJudged(int epochSeconds, long slot, long epoch) {
        ChainState chain = new ChainState(
                new ChainClient("http://chain.example.net"),
                1,
                "",
                0,
                Instant.ofEpochSecond(slot * 5),
                10,
                Instant.ofEpochSecond(600L + epochSeconds),
                Duration.ofSeconds(epochSeconds));
        assertThat(FirstElection.of(slot, new TowerClock(slot, 9, 117, 12, false, Word.ZERO), RULES, chain))
                .isEqualTo(new FirstElection(epoch, Instant.ofEpochSecond(600 + (epoch - 9) * epochSeconds)));
    }
}
