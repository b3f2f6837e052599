// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.Holds;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.ZoneWallet;
import org.junit.jupiter.api.Test;

class WalletLimitsTest {
    private static final ZoneWallet ZONE = new ZoneWallet("zone", false);
    private static final BilledProject OLD = project("old", 600, FundingState.FUNDED);
    private static final BilledProject NEW = project("new", 300, FundingState.FUNDED);

    private final Book book = new Book();
    private Map<String, FormerTotals.Part> former = Map.of();
    private Set<String> refused = Set.of();
    private long spareMicros;

    @Test
    void theProjectThatExceedsTheLimitIsWarnedAndThenPaused() {
        WalletLimits limits = limits(1000, false, OLD, NEW);

        assertThat(funding(limits, OLD, 700).next(true)).isEqualTo(FundingState.WEEK_LEFT);
        assertThat(funding(limits, OLD, 701).next(false)).isEqualTo(FundingState.PAUSE_PENDING);
        assertThat(funding(limits, OLD, 701).next(true)).isEqualTo(FundingState.SPEND_LIMIT);
        assertThat(funding(limits, OLD, 701).announcement(FundingState.SPEND_LIMIT))
                .hasValueSatisfying(text -> assertThat(text).contains("statemesh wallet limit"));

        WalletLimits later = limits(1000, false, project("old", 701, FundingState.PAUSE_PENDING), NEW);
        assertThat(funding(later, NEW, 300).next(true)).isEqualTo(FundingState.FUNDED);
    }

    @Test
    void aLowerLimitPausesTheNewestProject() {
        WalletLimits limits = limits(800, false, OLD, NEW);

        assertThat(funding(limits, OLD, 600).next(true)).isEqualTo(FundingState.FUNDED);
        assertThat(funding(limits, NEW, 300).next(true)).isEqualTo(FundingState.SPEND_LIMIT);
    }

    @Test
    void theOwnerIsWarnedAboveFourFifthsOfTheLimit() {
        assertThat(funding(limits(750, false, OLD), OLD, 600).next(true)).isEqualTo(FundingState.FUNDED);
        assertThat(funding(limits(749, false, OLD), OLD, 600).announcement(FundingState.WEEK_LEFT))
                .hasValueSatisfying(text -> assertThat(text).contains("close to its wallet's hourly limit"));
    }

    @Test
    void trafficBeyondTheLimitPausesTheWalletsProjects() {
        assertThat(funding(limits(10_000, true, OLD), OLD, 600).next(true)).isEqualTo(FundingState.SPEND_LIMIT);
    }

    @Test
    void aFormerBalanceIsSharedByTheWalletsProjects() {
        former = Map.of("ada", new FormerTotals.Part(1200, 0, 0, 0));
        WalletLimits limits = limits(0, false, OLD, NEW);

        assertThat(funding(limits, OLD, 600).next(true)).isEqualTo(FundingState.FUNDED);
        assertThat(funding(limits, NEW, 300).next(true)).isEqualTo(FundingState.SPEND_LIMIT);
    }

    @Test
    void aProjectThatRunsOnCreditLeavesTheLimitToTheOthers() {
        book.move(Account.Kind.DEPOSITS.of("zone"), Account.Kind.CREDIT.of("zone", "old"), 1200);
        WalletLimits limits = limits(400, false, OLD, NEW);
        limits.record(OLD, 600, FundingState.FUNDED);

        assertThat(funding(limits, OLD, 600).next(true)).isEqualTo(FundingState.FUNDED);
        assertThat(funding(limits, NEW, 300).next(true)).isEqualTo(FundingState.FUNDED);
    }

    @Test
    void loweringTheLimitAgainAndAgainGivesNoFreeTime() {
        BilledProject own = new BilledProject(
                "own", "own", 0, 0, "ada", 0, OptionalLong.empty(), 0, false, 600, FundingState.FUNDED, 0, true);
        assertThat(funding(limits(599, false, own), own, 600).next(false))
                .as("a self-service project")
                .isEqualTo(FundingState.SPEND_LIMIT);
        spareMicros = 150;
        assertThat(funding(limits(599, false, own), own, 600).next(false)).isEqualTo(FundingState.PAUSE_PENDING);

        refused = Set.of("old");
        assertThat(funding(limits(599, false, OLD), OLD, 600).next(false)).isEqualTo(FundingState.SPEND_LIMIT);
    }

    private WalletLimits limits(long hourlyMicros, boolean isOver, BilledProject... projects) {
        return new WalletLimits(
                new WalletLimits.Pot(
                        Map.of("ada", new PotWallets.Limit(hourlyMicros, isOver, spareMicros)), former, refused),
                new Holds(book, ZONE),
                3600,
                List.of(projects));
    }

    private static Funding funding(WalletLimits limits, BilledProject project, long hourly) {
        return new Funding(project, hourly, 1_000_000_000, hourly, 3600, 0, false, limits.shareOf(project, hourly));
    }

    private static BilledProject project(String name, long hourly, FundingState state) {
        return new BilledProject(name, name, 0, 0, "ada", 0, OptionalLong.empty(), 0, false, hourly, state, 0);
    }
}
