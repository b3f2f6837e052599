// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.Prices;
import org.junit.jupiter.api.Test;

class PriceHistoryTest {
    @Test
    void anIncreaseAppliesOnlyToLaterWorkloadsAndADecreaseToAll() {
        PriceHistory history =
                PriceHistory.NONE.with(10, cpu(2)).with(20, cpu(9)).with(30, cpu(5));

        assertThat(Stream.of(5L, 19L, 20L, 40L).map(history::lowestSince))
                .containsExactly(cpu(2), cpu(2), cpu(5), cpu(5));
        assertThat(history.with(50, Prices.NONE).lowestSince(40)).isEqualTo(cpu(5));
    }

    @Test
    void manyIncreasesDoNotEraseAnEarlierPrice() {
        PriceHistory history = PriceHistory.NONE;
        for (int time = 1; time < 100; time++) {
            history = history.with(time, cpu(time));
        }

        assertThat(history.earlier()).hasSize(8);
        assertThat(history.lowestSince(1)).isEqualTo(cpu(1));
    }

    private static Prices cpu(long nanos) {
        return new Prices(Map.of(Meter.CPU, nanos));
    }
}
