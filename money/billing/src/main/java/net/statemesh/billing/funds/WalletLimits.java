// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.Holds;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.payments.contract.HourlyLimits;

/**
 * Divides each wallet's hourly limit among its projects. Projects that already run keep their share, the oldest first, so the one that exceeds
 * the limit is the one that is paused. This class does no I/O.
 */
final class WalletLimits {
    /** A larger balance in a former pot has the same effect as this one, which cannot overflow. */
    private static final long MAX_FORMER_MICROS = 1_000_000_000_000L;

    /**
     * What a wallet's limit means for one project.
     *
     * @param twoPeriodsMicros what the project can pay in two periods
     * @param spareMicros what the zone could charge for it at once
     * @param wasRefused whether the limit has recently left one of its charges unpaid
     */
    record Share(long twoPeriodsMicros, long spareMicros, boolean isNearLimit, boolean wasRefused) {
        /** A first-version pot has no limits. */
        static final Share UNLIMITED = new Share(Long.MAX_VALUE, Long.MAX_VALUE, false, false);
    }

    /**
     * The state of a second-version pot.
     *
     * @param former each wallet's totals in the zone's former pot, to whose balance no limit applies
     * @param refused the UIDs of the projects with recent unpaid charges
     */
    record Pot(Map<String, PotWallets.Limit> limits, Map<String, FormerTotals.Part> former, Set<String> refused) {}

    private final Pot pot;
    private final Holds holds;
    private final int periodSeconds;
    private final Map<String, Long> byProject = new HashMap<>();
    private final Map<String, Long> byWallet = new HashMap<>();

    WalletLimits(Pot pot, Holds holds, int periodSeconds, List<BilledProject> oldestFirst) {
        this.pot = pot;
        this.holds = holds;
        this.periodSeconds = periodSeconds;
        for (BilledProject project : oldestFirst) {
            if (project.hourlyMicros() <= hourlyLeft(project)) {
                record(project, project.hourlyMicros(), project.state());
            }
        }
    }

    Share shareOf(BilledProject project, long hourlyMicros) {
        long otherFunds = credit(project) + formerBalance(project);
        return new Share(
                credit(project) + Holds.requiredMicros(hourlyLeft(project), periodSeconds),
                otherFunds + Math.min(limit(project).spareMicros(), Long.MAX_VALUE - otherFunds),
                otherFunds == 0
                        && HourlyLimits.isNearlyReached(limit(project).hourlyMicros(), others(project) + hourlyMicros),
                pot.refused().contains(project.uid()));
    }

    /** Records a project's share. One that is about to be paused has none, and neither has one that its credit pays for. */
    void record(BilledProject project, long hourlyMicros, FundingState state) {
        boolean hasShare = state != FundingState.PAUSE_PENDING
                && credit(project) < Holds.requiredMicros(hourlyMicros, periodSeconds);
        long share = hasShare ? hourlyMicros : 0;
        byWallet.merge(payer(project), share - byProject.getOrDefault(project.uid(), 0L), Long::sum);
        byProject.put(project.uid(), share);
    }

    private long hourlyLeft(BilledProject project) {
        PotWallets.Limit limit = limit(project);
        long former = Holds.hourlyMicrosFor(Math.min(formerBalance(project), MAX_FORMER_MICROS), periodSeconds);
        return Math.max(0, (limit.isOverLimit() ? 0 : limit.hourlyMicros()) + former - others(project));
    }

    private long others(BilledProject project) {
        return byWallet.getOrDefault(payer(project), 0L) - byProject.getOrDefault(project.uid(), 0L);
    }

    private long credit(BilledProject project) {
        return holds.book().sum(Kind.CREDIT, project.uid());
    }

    private long formerBalance(BilledProject project) {
        return pot.former().getOrDefault(payer(project), FormerTotals.Part.NONE).balance();
    }

    private PotWallets.Limit limit(BilledProject project) {
        return pot.limits().getOrDefault(payer(project), PotWallets.Limit.NONE);
    }

    private String payer(BilledProject project) {
        return holds.zone().payerOf(project);
    }
}
