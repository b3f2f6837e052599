// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    private final RoundTrips trips = new RoundTrips();

    @Test
    void busyNodeOnALanGetsNoAllowanceUntilItHasMoved() {
        LongStream.of(300, 1, 80, 40).forEach(trips::record);
        assertThat(trips.allowanceMillis()).isZero();

        LongStream.range(80, 92).forEach(trips::record);
        assertThat(trips.allowanceMillis()).isEqualTo(1_660);
    }

    @Test
    void allowanceIsBounded() {
        trips.record(Long.MAX_VALUE);
        assertThat(trips.allowanceMillis()).isEqualTo(2_500);
    }
}
