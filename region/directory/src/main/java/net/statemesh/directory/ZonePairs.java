// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.List;
import java.util.Optional;

/** Finds the zones between which an application can fail over. Pure. */
public record ZonePairs(List<ZoneView> zones) {
    /** Both zones must report the tunnel. */
    public boolean areConnected(String one, String other) {
        return !one.equals(other) && reports(one, other) && reports(other, one);
    }

    /** Returns the first connected pair of the candidates that includes all {@code required} zones. */
    public Optional<List<String>> first(List<String> candidates, List<String> required) {
        return candidates.stream()
                .flatMap(one -> candidates.stream()
                        .filter(other -> areConnected(one, other))
                        .map(other -> List.of(one, other)))
                .filter(pair -> pair.containsAll(required))
                .findFirst();
    }

    private boolean reports(String zone, String peer) {
        return zones.stream()
                .flatMap(view -> view.report().stream())
                .anyMatch(report -> report.zone().equals(zone) && report.peers().contains(peer));
    }
}
