// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.checks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockCheckTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void skewIsLimitedInBothDirections(int sign) {
        ClockCheck.requireCloseTo(NOW, NOW.plusSeconds(sign * 30L), "control-1");
        Instant remote = NOW.plusSeconds(sign * 31L);

        assertThatThrownBy(() -> ClockCheck.requireCloseTo(NOW, remote, "control-1"))
                .hasMessageContainingAll("clock", NOW.toString(), "control-1 has " + remote);
    }
}
