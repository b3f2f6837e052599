// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.Holdback;
import net.statemesh.api.price.Holdback.Conduct;
import net.statemesh.api.price.PriceList;
import net.statemesh.billing.ledger.Deductions.Deduction;
import net.statemesh.billing.ledger.Deductions.Reason;
import net.statemesh.billing.ledger.Shares;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Finding;

/** What the master has found in one period. Findings that a change of leader repeats count once. This class does no I/O. */
final class PeriodFindings {
    private static final long HOUR_SECONDS = 3600;

    /** The pods of a project on a node. */
    record Tenancy(String nodeKey, String project) {}

    private final BillingPeriod period;
    private final Map<String, List<Conduct>> conduct = new HashMap<>();
    private final Set<String> unvouched = new HashSet<>();
    private final Map<String, Finding> interrupted = new HashMap<>();
    private final Map<String, Long> unservedUntil = new HashMap<>();
    private final List<Finding> unserved = new ArrayList<>();

    PeriodFindings(BillingPeriod period, List<Evidence> batches) {
        this.period = period;
        batches.stream()
                .flatMap(batch -> Finding.in(batch).stream())
                .filter(finding -> finding.from() < period.to() && finding.to() > period.from())
                .sorted(Comparator.comparingLong(Finding::to)
                        .thenComparingLong(Finding::from)
                        .thenComparing(Finding::kind))
                .forEachOrdered(this::add);
    }

    private void add(Finding finding) {
        String id = finding.allocation().id();
        switch (finding.kind()) {
            case PASSING, VOUCHED -> addConduct(finding, Conduct.PASSING);
            case DOUBTED -> addConduct(finding, Conduct.DOUBTED);
            case ABSENT -> {
                addConduct(finding, Conduct.DOUBTED);
                addConduct(finding, Conduct.ABSENT);
            }
            case FAILING -> addConduct(finding, Conduct.FAILING);
            case INTERRUPTED -> interrupted.putIfAbsent(id, finding);
            case UNSERVED -> {
                long from = Math.max(finding.from(), unservedUntil.getOrDefault(id, period.from()));
                long to = Math.min(finding.to(), period.to());
                unserved.add(new Finding(finding.kind(), finding.allocation(), from, to));
                unservedUntil.put(id, to);
            }
        }
    }

    private void addConduct(Finding finding, Conduct seen) {
        String key = finding.allocation().nodeKey();
        conduct.computeIfAbsent(key, _ -> new ArrayList<>()).add(seen);
        if (finding.kind() != Finding.Kind.VOUCHED) {
            unvouched.add(key);
        }
    }

    Set<String> nodeKeys() {
        return conduct.keySet();
    }

    /** The holdback does not distinguish the unvouched tiers. */
    TrustTier tierOf(String nodeKey) {
        return unvouched.contains(nodeKey) ? TrustTier.PROBATION : TrustTier.VOUCHED;
    }

    /** @param hasUsage whether the node was charged for in this period; without a finding, it is then an invited node */
    Holdback after(String nodeKey, Holdback before, boolean hasUsage) {
        Holdback state = before;
        for (Conduct seen : conduct.getOrDefault(nodeKey, List.of(hasUsage ? Conduct.PASSING : Conduct.ABSENT))) {
            state = state.after(period.to(), seen);
        }
        return state;
    }

    /** Returns the credits that projects are due: the price of an hour for each interrupted pod. */
    Map<Tenancy, Long> downtimeMicros(UnaryOperator<String> uidOfName) {
        Map<Tenancy, Long> due = new HashMap<>();
        interrupted
                .values()
                .forEach(each -> due.merge(
                        new Tenancy(
                                each.allocation().nodeKey(),
                                uidOfName.apply(each.allocation().project())),
                        hourlyMicros(each),
                        Math::addExact));
        return due;
    }

    Set<String> unservedNodeKeys() {
        return Set.copyOf(
                unserved.stream().map(each -> each.allocation().nodeKey()).toList());
    }

    /** Returns what nodes would have earned for their reservations while they did not serve. Nobody has paid it. */
    List<Deduction> unearned(UnaryOperator<String> payeeOfNodeKey) {
        return unserved.stream()
                .map(each -> new Deduction(
                        payeeOfNodeKey.apply(each.allocation().nodeKey()),
                        each.allocation().node(),
                        "",
                        Reason.CHALLENGES,
                        Shares.of(
                                hourlyMicros(each),
                                (each.to() - each.from()) * (PriceList.BASIS_POINTS - period.feeBasisPoints()),
                                HOUR_SECONDS * PriceList.BASIS_POINTS)))
                .toList();
    }

    private static long hourlyMicros(Finding finding) {
        return finding.allocation().prices().hourlyMicros(finding.allocation().size());
    }
}
