// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.project.SpendBudget;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.Holds;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.postgres.Sql;

/** Raises the holds of all projects, but never lowers them, and pauses or resumes projects. One thread calls it. */
public final class FundsController {
    /** For this long after a pause, a project gets only the grace period that it can pay for. */
    private static final Duration RECENT_PAUSE = Duration.ofDays(1);

    private final Ledger ledger;
    private final ZoneWallet wallet;
    private final ZoneView zone;
    private final Pauses pauses;
    private final Webhooks webhooks;

    /** By project UID. It is not stored, so that the grace period starts again after an outage. */
    private Map<String, Instant> warnedAt = Map.of();

    /** When each project was last paused with workloads, by UID. */
    private final Map<String, Instant> pausedAt = new HashMap<>();

    private record Decision(
            BilledProject project, FundingState state, Optional<String> announcement, Optional<SpendBudget> budget) {}

    public FundsController(Ledger ledger, ZoneWallet wallet, ZoneView zone, Webhooks webhooks) {
        this.ledger = ledger;
        this.wallet = wallet;
        this.zone = zone;
        this.pauses = new Pauses(zone);
        this.webhooks = webhooks;
    }

    /**
     * Reconciles the funding states. If {@code seesDeposits} is false, as in a chain outage, customers cannot add
     * funds, so no project's state gets worse.
     */
    public void reconcile(Instant now, boolean seesDeposits) {
        Map<String, Instant> warned = warnedAt;
        warnedAt = Map.of();
        pausedAt.values().removeIf(time -> time.plus(RECENT_PAUSE).isBefore(now));
        long limitsFrom = zone.limitsFrom();
        List<Decision> decisions = ledger.change(sql -> decide(sql, now, seesDeposits, warned, limitsFrom));
        warnedAt = decisions.stream()
                .filter(each -> seesDeposits && each.state() == FundingState.PAUSE_PENDING)
                .map(each -> each.project().uid())
                .collect(Collectors.toMap(uid -> uid, uid -> warned.getOrDefault(uid, now)));
        for (Decision each : decisions) {
            pauses.publish(each.project(), each.budget());
            pauses.apply(each.project(), each.state(), each.announcement(), now);
        }
    }

    private List<Decision> decide(
            Sql sql, Instant now, boolean seesDeposits, Map<String, Instant> warned, long limitsFrom) {
        Projects projects = new Projects(sql);
        projects.synchronize(zone.projects(), now);
        List<BilledProject> existing = projects.all(now).stream()
                .filter(project -> project.deleted() == 0)
                .toList();
        Map<String, Long> walletHourly = existing.stream()
                .filter(project -> !wallet.payerOf(project).isEmpty())
                .collect(Collectors.toMap(wallet::payerOf, BilledProject::hourlyMicros, Long::sum));
        PriceList prices = zone.prices();
        Postings postings = new Postings(sql);
        Holds holds = new Holds(postings.all(), wallet);
        Optional<WalletLimits> limits =
                potIn(sql, now).map(pot -> new WalletLimits(pot, holds, prices.periodSeconds(), existing));
        List<Decision> decisions = new ArrayList<>();
        for (BilledProject project : existing) {
            long hourly = prices.cap().hourlyMicros(zone.reservedBy(project.name(), limitsFrom));
            long storage = prices.cap().hourlyMicros(zone.storageOf(project.name()));
            long resume = resumeMicros(projects, project, prices);
            // Terminating pods cost money next to their replacements, which would pause the project again.
            long terminating = Holds.requiredMicros(Math.max(0, hourly - storage), prices.periodSeconds());
            Funding funding = new Funding(
                    project,
                    hourly,
                    holds.funds(project),
                    walletHourly.getOrDefault(wallet.payerOf(project), 0L),
                    prices.periodSeconds(),
                    resume + terminating,
                    pausedAt.containsKey(project.uid()),
                    limits.map(all -> all.shareOf(project, hourly)).orElse(WalletLimits.Share.UNLIMITED));
            FundingState next = funding.next(!warned.getOrDefault(project.uid(), now)
                    .plus(funding.grace())
                    .isAfter(now));
            FundingState state = !seesDeposits && next.compareTo(project.state()) > 0 ? project.state() : next;
            boolean resumes =
                    project.state().pause().isPresent() && state.pause().isEmpty();
            if (project.state().pause().isEmpty() && state.pause().isPresent()) {
                PausedWorkloads workloads = zone.workloadsOf(project.name(), prices.cap());
                projects.pausedWorkloads(project.uid(), workloads.json());
                resume = resumeMicros(project, workloads, prices);
                if (hourly > 0) {
                    pausedAt.put(project.uid(), now);
                }
            }
            holds.raise(
                    project, resumes ? funding.requiredMicros() : Holds.requiredMicros(hourly, prices.periodSeconds()));
            // The account of a paused project omits the terminating pods, which only delay the end of the pause.
            long shownHourly = state.pause().isPresent() ? storage : hourly;
            limits.ifPresent(all -> all.record(project, shownHourly, state));
            long required = state.pause().isPresent() || resumes
                    ? Math.max(Math.max(1, resume), Holds.requiredMicros(storage, prices.periodSeconds()))
                    : funding.requiredMicros();
            if (state != project.state()
                    || shownHourly != project.hourlyMicros()
                    || required != project.requiredMicros()) {
                projects.funding(project.uid(), shownHourly, state, required);
            }
            Optional<String> announcement = funding.announcement(state);
            announcement.ifPresent(message -> webhooks.enqueue(sql, project, state.reason(), message, now));
            decisions.add(new Decision(project, state, announcement, funding.budget(prices.cap(), storage)));
        }
        if (holds.book().isChanged()) {
            postings.post("holds/" + UUID.randomUUID(), "holds for new workloads", holds.book());
        }
        return decisions;
    }

    private static Optional<WalletLimits.Pot> potIn(Sql sql, Instant now) {
        return Optional.of(new PotWallets(sql))
                .filter(PotWallets::apply)
                .map(wallets -> new WalletLimits.Pot(
                        wallets.limits(),
                        new FormerTotals(sql).all(),
                        wallets.refusedAfter(now.minus(RECENT_PAUSE).getEpochSecond())));
    }

    private long resumeMicros(Projects projects, BilledProject project, PriceList prices) {
        // A project that needs one micro-dollar cannot need less, and most paused projects are like that.
        String stored = project.state().pause().isEmpty() || project.requiredMicros() <= 1
                ? ""
                : projects.pausedWorkloads(project.uid());
        return stored.isEmpty()
                ? project.requiredMicros()
                : resumeMicros(project, PausedWorkloads.parse(stored), prices);
    }

    private long resumeMicros(BilledProject project, PausedWorkloads workloads, PriceList prices) {
        return Holds.requiredMicros(
                zone.resumedHourlyMicros(project.name(), workloads, prices.cap()), prices.periodSeconds());
    }
}
