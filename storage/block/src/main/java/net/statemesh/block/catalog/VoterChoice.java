// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Chooses the catalog's voters: three, or five if enough nodes exist, preferably of different operators. */
public final class VoterChoice {
    public static final int FEW = 3;
    private static final int MANY = 5;

    private VoterChoice() {}

    /**
     * Adds or removes at most one voter. A replacement joins before a voter leaves.
     *
     * @param hosts must include the voters
     */
    public static List<String> next(List<String> names, List<Host> hosts) {
        List<Host> voters = hosts.stream()
                .filter(host -> names.contains(host.name()))
                .collect(Collectors.toCollection(ArrayList::new));
        List<Host> staying =
                voters.stream().filter(host -> !needsReplacement(host)).toList();
        List<Host> candidates = hosts.stream()
                .filter(host -> !voters.contains(host) && !host.isAway() && host.use() == Host.Use.OPEN)
                .toList();
        Comparator<Host> byOperatorsVotes = Comparator.comparingLong(host -> staying.stream()
                .map(Host::operator)
                .filter(host.operator()::equals)
                .count());
        int wanted = staying.size() + candidates.size() >= MANY ? MANY : FEW;
        if (staying.size() < wanted && !candidates.isEmpty()) {
            voters.add(Collections.min(candidates, byOperatorsVotes));
        } else if (voters.size() > wanted) {
            voters.remove(Collections.max(
                    voters,
                    Comparator.comparing(VoterChoice::needsReplacement)
                            .thenComparing(Host::isAway)
                            .thenComparing(byOperatorsVotes)));
        }
        boolean majorityResponds = 2 * voters.stream().filter(Host::isAway).count() < voters.size();
        return (majorityResponds ? voters.stream().map(Host::name) : names.stream())
                .sorted()
                .toList();
    }

    private static boolean needsReplacement(Host host) {
        return host.use() == Host.Use.LEAVING || host.silentMillis() > CopyPlacement.PATIENCE_MILLIS;
    }
}
