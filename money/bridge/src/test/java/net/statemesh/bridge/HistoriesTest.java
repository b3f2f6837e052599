// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import net.statemesh.simulator.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeded histories. The system property {@code statemesh.bridge.histories} sets their number. */
@Tag("simulation")
@Tag("slow")
class HistoriesTest {
    @Test
    void mintedNeverExceedsLockedAndEveryTransferCompletesOnce() {
        Map<String, Integer> events = new TreeMap<>();
        int count = Integer.getInteger("statemesh.bridge.histories", Seeds.count(300));
        for (int seed = 1; seed <= count; seed++) {
            try {
                new History(seed, event -> events.merge(event, 1, Integer::sum)).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("The history with seed " + seed + " failed.", e);
            }
            if (seed % 500 == 0) {
                System.out.println(seed + " histories: " + events);
            }
        }
        assertThat(events).containsKeys("crash", "deposit", "withdrawal", "reorganized deposit");
    }
}
