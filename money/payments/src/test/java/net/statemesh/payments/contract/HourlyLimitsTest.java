// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import net.statemesh.evm.type.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HourlyLimitsTest {
    @ParameterizedTest
    @CsvSource({
        "16800, 0, 100",
        "16800, 200, 400",
        "16800, 351, 700",
        "16800, 9223372036854775807, 700",
        "16800, -5, 100",
        "1, 0, 0"
    })
    void theDefaultFollowsTheCostWithinWhatTheDepositAllows(long deposit, long cost, long limit) {
        assertThat(HourlyLimits.byDefault(deposit, cost)).isEqualTo(limit);
    }

    @ParameterizedTest
    @CsvSource({"100, 80, false", "100, 81, true", "0, 0, false", "0, 1, true"})
    void theWarningBeginsAboveFourFifths(long limit, long cost, boolean warns) {
        assertThat(HourlyLimits.isNearlyReached(limit, cost)).isEqualTo(warns);
    }

    @Test
    void aMoveLeavesWhatTheProjectsCostUntilItsDeadline() {
        Terms terms = new Terms(Address.ZERO, 2400, 0, 1);

        assertThat(MovePlan.of(1000, 100, 3600, terms)).isEqualTo(new MovePlan(750, 250, Duration.ofMinutes(150)));
        assertThat(MovePlan.of(200, 100, 3600, terms).micros()).isZero();
    }
}
