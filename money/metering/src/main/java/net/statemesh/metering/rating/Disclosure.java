// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Interval;
import net.statemesh.metering.evidence.Observation;

/**
 * Selects the evidence that one party needs to check its lines. Signed records stay whole, but they identify pods only
 * by UID.
 */
public final class Disclosure {
    private Disclosure() {}

    public static List<Evidence> forProjects(Set<String> projects, List<Evidence> evidence) {
        return select(allocation -> projects.contains(allocation.project()), evidence);
    }

    public static List<Evidence> forNode(String nodeKey, List<Evidence> evidence) {
        return select(allocation -> allocation.nodeKey().equalsIgnoreCase(nodeKey), evidence);
    }

    private static List<Evidence> select(Predicate<Allocation> visible, List<Evidence> evidence) {
        List<Evidence> selected = new ArrayList<>();
        Set<String> nodeKeys = new HashSet<>();
        Set<List<String>> pods = new HashSet<>();
        for (Evidence batch : evidence) {
            List<Observation> rows = batch.observations().stream()
                    .filter(row -> visible.test(row.allocation()))
                    .toList();
            for (Observation row : rows) {
                nodeKeys.add(row.allocation().nodeKey());
                pods.add(List.of(row.allocation().project(), row.allocation().pod()));
                pods.add(List.of(row.allocation().project(), row.allocation().pod() + Delivery.TO_INTERNET));
                pods.add(List.of(row.allocation().project(), row.allocation().pod() + Delivery.VIA_GATEWAY));
            }
            excerpt(batch, rows).ifPresent(selected::add);
        }
        for (Evidence batch : evidence) {
            if (nodeKeys.contains(batch.source())) {
                selected.add(batch);
            }
            List<Delivery> rows = batch.deliveries().stream()
                    .filter(row -> pods.contains(List.of(row.project(), row.pod())))
                    .toList();
            excerpt(batch, rows).ifPresent(selected::add);
        }
        return selected;
    }

    private static Optional<Evidence> excerpt(Evidence batch, List<? extends Interval> rows) {
        return rows.isEmpty() ? Optional.empty() : Optional.of(Evidence.of(batch.source(), batch.sequence(), rows));
    }
}
