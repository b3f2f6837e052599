// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import java.time.Duration;
import java.util.Optional;
import net.statemesh.api.price.Amounts;
import net.statemesh.api.price.Prices;
import net.statemesh.api.project.SpendBudget;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.Holds;

/**
 * Compares what a project needs with what it has. Pure.
 *
 * @param hourlyMicros the cost of its pods and volumes
 * @param fundsMicros its credit and hold, plus the available balance of its wallet
 * @param walletHourlyMicros the cost of all projects that share this wallet
 * @param resumeMicros what the workloads of a paused project need to start again
 * @param wasPausedRecently whether a pause began within the last day
 * @param share what its wallet's hourly limit means for it
 */
record Funding(
        BilledProject project,
        long hourlyMicros,
        long fundsMicros,
        long walletHourlyMicros,
        int periodSeconds,
        long resumeMicros,
        boolean wasPausedRecently,
        WalletLimits.Share share) {
    private static final int GRACES_PER_PERIOD = 4;
    private static final long DAY_HOURS = 24;
    private static final long WEEK_HOURS = 7 * DAY_HOURS;
    private static final String RAISE_LIMIT = "The wallet's holder can raise the limit with 'statemesh wallet limit'.";

    /** The time from the last warning to the pause. The hold pays for it. */
    Duration grace() {
        return Duration.ofSeconds(periodSeconds).dividedBy(GRACES_PER_PERIOD);
    }

    long requiredMicros() {
        long running = Math.max(1, Holds.requiredMicros(hourlyMicros, periodSeconds));
        return isPaused() ? Math.max(running, resumeMicros) : running;
    }

    /** Returns what the spend limit leaves for pods, given the hourly cost of the volumes. Empty without a limit. */
    Optional<SpendBudget> budget(Prices cap, long storageMicros) {
        return project.limitMicros().isEmpty()
                ? Optional.empty()
                : Optional.of(new SpendBudget(
                        Math.max(0, Holds.hourlyMicrosFor(limitLeft(), periodSeconds) - storageMicros), cap.text()));
    }

    /** @param graceIsOver whether the last warning is at least {@link #grace} old */
    FundingState next(boolean graceIsOver) {
        if (usableMicros() < requiredMicros()) {
            if (isPaused() || hourlyMicros == 0 || graceIsOver || !getsGrace()) {
                return limitLeft() < requiredMicros() || fundsMicros >= requiredMicros()
                        ? FundingState.SPEND_LIMIT
                        : FundingState.OUT_OF_FUNDS;
            }
            return FundingState.PAUSE_PENDING;
        }
        if (isPaused() || hourlyMicros == 0) {
            return FundingState.FUNDED;
        }
        long hours = Math.min(hoursOfFunds(), hoursOfLimit());
        if (hours < DAY_HOURS) {
            return hours < 1 ? FundingState.HOUR_LEFT : FundingState.DAY_LEFT;
        }
        return hours < WEEK_HOURS || share.isNearLimit() ? FundingState.WEEK_LEFT : FundingState.FUNDED;
    }

    /**
     * Returns what to tell the owner about a new state. An improvement is announced only after a pause or a pending
     * one.
     */
    Optional<String> announcement(FundingState next) {
        if (next == project.state()
                || (next.compareTo(project.state()) < 0 && project.state().compareTo(FundingState.PAUSE_PENDING) < 0)) {
            return Optional.empty();
        }
        return Optional.of("The project " + project.name() + " "
                + switch (next) {
                    case FUNDED -> "has enough funds again.";
                    case WEEK_LEFT ->
                        share.isNearLimit()
                                ? "is close to its wallet's hourly limit, at " + Amounts.format(hourlyMicros)
                                        + " per hour. " + RAISE_LIMIT
                                : forecast("7 days");
                    case DAY_LEFT -> forecast("24 hours");
                    case HOUR_LEFT -> forecast("an hour");
                    case PAUSE_PENDING -> "will be paused in " + grace().toSeconds() + " seconds: " + shortfall();
                    case OUT_OF_FUNDS, SPEND_LIMIT -> "is paused: " + shortfall() + " Its volumes and names are kept.";
                });
    }

    /**
     * A self-service or recently paused project gets a grace period only if it can pay for it. Otherwise, creating
     * projects or replacing workloads would give free time again and again. So would lowering a wallet's limit for most of each period.
     */
    private boolean getsGrace() {
        long cost = hourlyMicros * grace().toSeconds() / Duration.ofHours(1).toSeconds();
        long payable = Math.min(fundsMicros, share.spareMicros());
        return !share.wasRefused()
                && (wasPausedRecently
                        ? Math.min(payable, limitLeft()) >= cost
                        : !project.selfService() || payable >= cost);
    }

    private long usableMicros() {
        return Math.min(share.twoPeriodsMicros(), Math.min(fundsMicros, limitLeft()));
    }

    private String forecast(String time) {
        return (hoursOfLimit() < hoursOfFunds() ? "reaches its spend limit" : "runs out of funds") + " within " + time
                + ", at " + Amounts.format(hourlyMicros) + " per hour.";
    }

    private String shortfall() {
        if (Math.min(fundsMicros, limitLeft()) >= requiredMicros()) {
            return "it costs more than its wallet's hourly limit leaves. " + RAISE_LIMIT;
        }
        return "it needs " + Amounts.format(requiredMicros())
                + (limitLeft() < requiredMicros()
                        ? ", but its spend limit leaves " + Amounts.format(limitLeft())
                        : ", but has " + Amounts.format(fundsMicros))
                + ".";
    }

    private long hoursOfFunds() {
        return (fundsMicros - requiredMicros()) / Math.max(hourlyMicros, walletHourlyMicros);
    }

    private long hoursOfLimit() {
        return (limitLeft() - requiredMicros()) / hourlyMicros;
    }

    private long limitLeft() {
        return Math.max(0, project.limitMicros().orElse(Long.MAX_VALUE) - project.monthMicros());
    }

    private boolean isPaused() {
        return project.state().pause().isPresent();
    }
}
