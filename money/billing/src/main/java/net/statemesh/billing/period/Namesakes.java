// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.metering.rating.Disclosure;
import net.statemesh.postgres.Sql;

/**
 * Assigns the usage of one period to projects. Usage records have only the name of a project, so an observation belongs
 * to the newest project that had this name when it began. In periods closed before schema version 4, the end of the
 * period decides instead.
 */
public final class Namesakes {
    private final BillingPeriod period;
    private final boolean splits;
    private final Map<String, List<BilledProject>> byName;

    /** @param projects all projects of the names that will be looked up */
    public Namesakes(Sql sql, BillingPeriod period, List<BilledProject> projects) {
        this.period = period;
        this.splits = period.from() >= sql.number("select namesakes_split_from from ledger");
        this.byName = projects.stream()
                .sorted(Comparator.comparingLong(BilledProject::created).thenComparing(BilledProject::uid))
                .collect(Collectors.groupingBy(BilledProject::name));
    }

    /** Returns the records that a project's lines follow from, without those of other projects. */
    public List<Evidence> evidenceOf(BilledProject project, List<Evidence> all) {
        List<Evidence> own = new ArrayList<>();
        for (Evidence batch : all) {
            if (!batch.source().equals(Evidence.MASTER)) {
                own.add(batch);
                continue;
            }
            List<Observation> rows = batch.observations().stream()
                    .filter(row -> at(row.allocation().project(), row.from())
                            .filter(payer -> payer.uid().equals(project.uid()))
                            .isPresent())
                    .toList();
            if (!rows.isEmpty()) {
                own.add(Evidence.of(batch.source(), batch.sequence(), rows));
            }
        }
        return Disclosure.forProjects(Set.of(project.name()), own);
    }

    /** Returns the projects that had a name during the period. There are none if the ledger does not know the name. */
    List<BilledProject> during(String name) {
        return Stream.concat(
                        Stream.of(period.from()),
                        byName.getOrDefault(name, List.of()).stream().map(BilledProject::created))
                .flatMap(time -> at(name, time).stream())
                .distinct()
                .toList();
    }

    private Optional<BilledProject> at(String name, long time) {
        long last = period.to() - 1;
        long within = splits ? Math.clamp(time, period.from(), last) : last;
        return byName.getOrDefault(name, List.of()).stream()
                .reduce((older, newer) -> newer.created() <= within ? newer : older);
    }
}
