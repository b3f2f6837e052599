// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MonthlyTrafficTest {
    private final MonthlyTraffic march = new MonthlyTraffic(1, "2030-03", 1000, "first", Map.of("eth0", 50L));

    @Test
    void aRebootOrARecreatedInterfaceCountsFromZero() {
        assertThat(after("2030-03", "first", "eth0", 70)).isEqualTo(1020);
        assertThat(after("2030-03", "second", "eth0", 70)).isEqualTo(1070);
        assertThat(after("2030-03", "first", "eth0", 30)).isEqualTo(1030);
    }

    @Test
    void theEarlierTrafficOfANewUplinkDoesNotCount() {
        assertThat(after("2030-03", "first", "eth1", 9000)).isEqualTo(1000);
    }

    @Test
    void onlyALaterMonthResetsTheTotal() {
        assertThat(after("2030-04", "first", "eth0", 70)).isEqualTo(20);
        assertThat(after("1970-01", "first", "eth0", 70)).isEqualTo(1020);
    }

    private long after(String month, String boot, String link, long counter) {
        return march.plus(new MonthlyTraffic(1, month, 0, boot, Map.of(link, counter)))
                .bytes();
    }
}
