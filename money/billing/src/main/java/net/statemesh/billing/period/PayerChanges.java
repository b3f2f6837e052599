// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.FormerLinks;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.rating.ChargeLine;
import net.statemesh.metering.rating.Disclosure;
import net.statemesh.metering.rating.Rating;
import net.statemesh.postgres.Sql;

/** Divides a project's usage of one period at the times when its payer changed, in one transaction. */
record PayerChanges(Sql sql, ZoneWallet zone, BillingPeriod period) {
    /** Returns the former payers of those projects whose wallet has changed since the period began, by UID. */
    Map<String, FormerPayers> of(Collection<BilledProject> projects) {
        Map<String, List<FormerLinks.Link>> links = new FormerLinks(sql).after(period.from());
        List<BilledProject> changed =
                projects.stream().filter(each -> links.containsKey(each.uid())).toList();
        if (changed.isEmpty()) {
            return Map.of();
        }
        List<Evidence> evidence = Disclosure.forProjects(
                changed.stream().map(BilledProject::name).collect(Collectors.toSet()), StoredEvidence.of(sql, period));
        return changed.stream()
                .collect(Collectors.toMap(
                        BilledProject::uid, each -> of(each, links.getOrDefault(each.uid(), List.of()), evidence)));
    }

    private FormerPayers of(BilledProject project, List<FormerLinks.Link> links, List<Evidence> all) {
        List<Evidence> evidence = new Namesakes(sql, period, new Projects(sql).named(project.name(), Instant.EPOCH))
                .evidenceOf(project, all);
        List<FormerPayers.Term> terms = new ArrayList<>();
        for (FormerLinks.Link link : links) {
            terms.add(new FormerPayers.Term(
                    zone.payerOf(project, link.wallet()), link.isHeldOnly(), usedUntil(link.ends(), evidence)));
            if (link.ends() >= period.to()) {
                break;
            }
        }
        return new FormerPayers(
                terms,
                sql.number(
                        "select sum(amount) from payment where project = ? and period = ? and from_credit",
                        project.uid(),
                        period.from()),
                paidByWallets(project));
    }

    private long usedUntil(long time, List<Evidence> evidence) {
        return Rating.rate(
                        period.from(),
                        Math.min(time, period.to()),
                        period.feeBasisPoints(),
                        period.rounding(),
                        evidence)
                .stream()
                .mapToLong(ChargeLine::chargeMicros)
                .sum();
    }

    private Map<String, Long> paidByWallets(BilledProject project) {
        return sql
                .list(
                        "select wallet, sum(amount) from payment where project = ? and period = ? and not from_credit group by wallet",
                        row -> Map.entry(row.getString(1), row.getLong(2)),
                        project.uid(),
                        period.from())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
