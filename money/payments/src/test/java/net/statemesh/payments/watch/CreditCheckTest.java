// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreditCheckTest {
    private final CreditCheck check = new CreditCheck();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private long credited = 5_000;

    @ParameterizedTest
    @CsvSource({
        "6000, 6000, false",
        "6000, 1560, false",
        "6000, 1440, true",
        "6000, 0, true",
        "0, 0, false",
        "30, 0, false"
    })
    void aNodeAlertsIfItsOwnerGetsLessThanAQuarterOfItsWork(long workPerHour, long creditPerHour, boolean alerts) {
        assertThat(run(Duration.ofHours(6), workPerHour, creditPerHour)).isEmpty();
        assertThat(run(Duration.ofMinutes(1), workPerHour, creditPerHour).isPresent())
                .isEqualTo(alerts);
    }

    @Test
    void theAlertEndsWhenTheZonePaysAgain() {
        assertThat(run(Duration.ofHours(7), 6000, 0)).isPresent();
        assertThat(run(Duration.ofHours(6), 6000, 6000)).isEmpty();
    }

    @Test
    void timeWithoutSamplesIsNotWork() {
        check.sample(now, 6000, credited);
        check.sample(now.plus(Duration.ofHours(2)), 6000, credited);

        assertThat(check.sample(now.plus(Duration.ofHours(6)), 6000, credited)).isEmpty();
    }

    @Test
    void withheldAndReturnedEarningsRaiseNoAlert() {
        run(Duration.ofHours(3), 6000, 0);
        check.restart();
        assertThat(run(Duration.ofHours(5), 6000, 6000)).isEmpty();
        credited = 0;
        check.allowFallTo(credited);

        assertThat(run(Duration.ofHours(2), 6000, 6000)).isEmpty();
    }

    private Optional<Alert> run(Duration time, long workPerHour, long creditPerHour) {
        Optional<Alert> last = Optional.empty();
        for (long minute = 0; minute < time.toMinutes(); minute++) {
            last = check.sample(now, workPerHour, credited);
            now = now.plusSeconds(60);
            credited += creditPerHour / 60;
        }
        return last;
    }
}
