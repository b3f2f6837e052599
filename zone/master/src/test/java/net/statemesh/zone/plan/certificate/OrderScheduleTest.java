// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OrderScheduleTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant IN_AN_HOUR = NOW.plus(Duration.ofHours(1));
    private static final List<String> ONE = List.of("a");
    private static final List<String> TWO = List.of("a", "b");

    private static OrderSchedule failNext(OrderSchedule schedule, List<String> directories, Instant now) {
        return schedule.failed(directories, schedule.due(directories, now).orElseThrow(), Optional.empty(), now);
    }

    @Test
    void nextAuthorityIsTriedAtOnceAndTheRoundEndsWithAPause() {
        OrderSchedule afterFirst = failNext(OrderSchedule.NEW, TWO, NOW);
        OrderSchedule afterRound = failNext(afterFirst, TWO, NOW);

        assertThat(afterFirst.due(TWO, NOW)).contains("b");
        assertThat(afterRound.due(TWO, NOW.plusSeconds(14))).isEmpty();
        assertThat(afterRound.due(TWO, NOW.plusSeconds(15))).contains("a");
    }

    @Test
    void rateLimitedAuthorityIsSkippedUntilItsRetryAfter() {
        for (String limited : TWO) {
            OrderSchedule schedule = OrderSchedule.NEW.failed(TWO, limited, Optional.of(IN_AN_HOUR), NOW);
            int attempts = 0;
            for (Instant now = schedule.nextAttempt(TWO); now.isBefore(IN_AN_HOUR); now = schedule.nextAttempt(TWO)) {
                assertThat(schedule.due(TWO, now).orElseThrow()).isNotEqualTo(limited);
                schedule = failNext(schedule, TWO, now);
                assertThat(++attempts).isLessThanOrEqualTo(5);
            }
            assertThat(attempts).isPositive();
            assertThat(schedule.due(TWO, schedule.nextAttempt(TWO))).contains("a");
        }
    }

    @Test
    void nothingOverridesRetryAfterWhenEveryAuthorityIsLimited() {
        OrderSchedule schedule = OrderSchedule.NEW
                .failed(TWO, "a", Optional.of(IN_AN_HOUR.plusSeconds(60)), NOW)
                .failed(TWO, "b", Optional.of(IN_AN_HOUR), NOW);

        for (OrderSchedule each : List.of(schedule, schedule.retryRequested(), schedule.reconfigured())) {
            assertThat(each.nextAttempt(TWO)).isEqualTo(IN_AN_HOUR);
            assertThat(each.due(TWO, IN_AN_HOUR)).contains("b");
        }
        assertThat(schedule.reconfigured().due(List.of("a", "c"), NOW)).contains("c");
    }

    @Test
    void absurdRetryAfterIsCappedAtAWeek() {
        assertThat(OrderSchedule.NEW
                        .failed(ONE, "a", Optional.of(Instant.MAX), NOW)
                        .nextAttempt(ONE))
                .isEqualTo(NOW.plus(Duration.ofDays(7)));
    }

    @Test
    void ownerGetsFiveAttemptsAtOnceAndThenOneEveryTwelveMinutes() {
        OrderSchedule schedule = OrderSchedule.NEW;
        for (int attempt = 0; attempt < 5; attempt++) {
            schedule = failNext(schedule, ONE, NOW).retryRequested();
        }

        assertThat(schedule.nextAttempt(ONE)).isEqualTo(NOW.plus(Duration.ofMinutes(12)));
    }

    @Test
    void onlyTheAdministratorCanSkipThePauseAfterAnIssuance() {
        OrderSchedule schedule = OrderSchedule.NEW.issued(NOW);

        assertThat(schedule.retryRequested().nextAttempt(ONE)).isEqualTo(IN_AN_HOUR);
        assertThat(schedule.reconfigured().due(ONE, NOW)).contains("a");
    }
}
