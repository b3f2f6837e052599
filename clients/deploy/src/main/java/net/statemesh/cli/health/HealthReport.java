// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The checks of a zone or a machine, the worst first. It is ready if none fails. */
public record HealthReport(String zone, boolean ready, List<String> problems, List<Check> checks) {
    public static HealthReport of(String zone, List<Check> checks) {
        Set<String> titles = new HashSet<>();
        List<Check> sorted = checks.stream()
                .sorted(Comparator.comparing(Check::verdict).reversed())
                .filter(check -> titles.add(check.title()))
                .toList();
        List<String> problems =
                sorted.stream().filter(Check::fails).map(Check::line).toList();
        return new HealthReport(zone, problems.isEmpty(), problems, sorted);
    }
}
