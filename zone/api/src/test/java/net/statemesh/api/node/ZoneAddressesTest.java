// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneAddressesTest {
    @ParameterizedTest
    @CsvSource({"10.32.0.0/11,6112", "100.64.0.0/10,12224", "192.168.0.0/16,191"})
    void everyNodeHasItsOwnUntrustedAddressAndPodRange(String range, int nodes) {
        ZoneAddresses zone = ZoneAddresses.parse("--range", range);

        assertThat(IntStream.range(0, nodes).mapToObj(zone::nodeAddress).distinct())
                .hasSize(nodes)
                .allMatch(zone.machines()::contains)
                .noneMatch(zone.control()::contains);
        assertThat(IntStream.range(0, nodes).mapToObj(zone::podRange).distinct())
                .hasSize(nodes)
                .allMatch(zone::isPodRange);
        assertThatThrownBy(() -> zone.podRange(nodes)).hasMessageContaining("only " + nodes + " nodes");
    }

    /** Running zones store only the range, so the plan must never change. */
    @Test
    void thePlanIsStable() {
        ZoneAddresses zone = ZoneAddresses.DEFAULT;

        assertThat(List.of(
                        zone.control(),
                        zone.controlAddress(0),
                        zone.nodeAddress(0),
                        zone.podRange(0),
                        zone.services(),
                        zone.apiService()))
                .hasToString("[10.32.0.0/22, 10.32.0.1, 10.32.4.1, 10.32.32.0/24, 10.56.0.0/13, 10.56.0.1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.0.0.0/8", "10.1.1.0/24", "10.33.0.0/11", "198.18.0.0/15", "10.32.0.0", "fd00::/16"})
    void anUnusableRangeIsNamed(String range) {
        assertThatThrownBy(() -> ZoneAddresses.parse("--range", range)).hasMessageContaining("--range '" + range + "'");
    }
}
