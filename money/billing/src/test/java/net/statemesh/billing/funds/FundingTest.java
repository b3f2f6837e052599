// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.FundingState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FundingTest {
    /** The project has spent 500 this month, and needed 200 when it was last examined. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # state,       hourly, funds, limit, grace is over, next state,    announcement
            FUNDED,        100,    17000, 99999, false,         FUNDED,        ''
            FUNDED,        100,    16999, 99999, false,         WEEK_LEFT,     runs out of funds within 7 days
            WEEK_LEFT,     100,    99999, 2000,  false,         DAY_LEFT,      reaches its spend limit within 24 hours
            DAY_LEFT,      100,    200,   99999, true,          HOUR_LEFT,     within an hour
            HOUR_LEFT,     100,    900,   99999, false,         DAY_LEFT,      ''
            FUNDED,        100,    199,   99999, false,         PAUSE_PENDING, paused in 900 seconds
            PAUSE_PENDING, 100,    199,   99999, true,          OUT_OF_FUNDS,  but has $0.000199
            PAUSE_PENDING, 100,    99999, 699,   true,          SPEND_LIMIT,   limit leaves $0.000199
            FUNDED,        0,      0,     99999, false,         OUT_OF_FUNDS,  is paused
            OUT_OF_FUNDS,  0,      199,   99999, false,         OUT_OF_FUNDS,  ''
            OUT_OF_FUNDS,  0,      200,   99999, false,         FUNDED,        enough funds again
            SPEND_LIMIT,   0,      200,   700,   false,         FUNDED,        enough funds again
            """)
    void warnsThenPausesThenResumes(
            FundingState state,
            long hourly,
            long funds,
            long limit,
            boolean graceIsOver,
            FundingState next,
            String announcement) {
        Funding funding = new Funding(
                new BilledProject(
                        "uid", "shop", 0, 0, "ada", 0, OptionalLong.of(limit), 500, false, hourly, state, 200),
                hourly,
                funds,
                hourly,
                3600,
                200,
                false,
                WalletLimits.Share.UNLIMITED);

        assertThat(funding.next(graceIsOver)).isEqualTo(next);
        assertThat(funding.announcement(next).isEmpty()).isEqualTo(announcement.isEmpty());
        assertThat(funding.announcement(next).orElse("")).contains(announcement);
    }

    @ParameterizedTest
    @CsvSource({
        "false, 1, PAUSE_PENDING",
        "true, 1, OUT_OF_FUNDS",
        "true, 999, OUT_OF_FUNDS",
        "true, 1000, PAUSE_PENDING"
    })
    void selfServiceProjectGetsOnlyTheGraceThatItCanPayFor(boolean selfService, long funds, FundingState next) {
        BilledProject project = new BilledProject(
                "uid", "shop", 0, 0, "ada", 0, OptionalLong.empty(), 0, false, 0, FundingState.FUNDED, 1, selfService);

        assertThat(new Funding(project, 4000, funds, 4000, 3600, 1, false, WalletLimits.Share.UNLIMITED).next(false))
                .isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({"false, 999, PAUSE_PENDING", "true, 999, SPEND_LIMIT", "true, 1000, PAUSE_PENDING"})
    void secondGracePeriodMustFitTheLimit(boolean pausedRecently, long limit, FundingState next) {
        BilledProject project = new BilledProject(
                "uid", "shop", 0, 0, "ada", 0, OptionalLong.of(limit), 0, false, 0, FundingState.FUNDED, 1);

        assertThat(new Funding(project, 4000, 99999, 4000, 3600, 1, pausedRecently, WalletLimits.Share.UNLIMITED)
                        .next(false))
                .isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # pods, declared then, declared now, needed
            100,    100,           100,          100
            100,    100,           0,            0
            100,    100,           900,          100
            100,    10,            10,           100
            100,    10,            5,            50
            100,    9000,          60,           60
            100,    100,           ,             100
            """)
    void pausedWorkloadCostsWhatIsLeftOfIt(long pods, long then, @Nullable Long now, long needed) {
        PausedWorkloads paused =
                new PausedWorkloads(List.of(new PausedWorkloads.Cost(new Workload("Job", "web"), pods, then)));

        assertThat(PausedWorkloads.parse(paused.json()).hourlyMicros(_ -> Optional.ofNullable(now)))
                .isEqualTo(needed);
    }
}
