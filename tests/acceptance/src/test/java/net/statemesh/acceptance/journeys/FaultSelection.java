// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.util.List;
import java.util.stream.Stream;

/** The faults of a run, by the names that {@code ./build journeys --faults=NAMES} accepts. */
record FaultSelection(List<String> ids) {
    private static final String JVM_KILLS = "jvm-kills";
    private static final List<String> ALL = Stream.concat(
                    Stream.of(JVM_KILLS), Stream.of(Fault.values()).map(Fault::id))
            .toList();

    FaultSelection {
        for (String id : ids) {
            if (!ALL.contains(id)) {
                throw new IllegalArgumentException("There is no fault '%s'. The faults are %s.".formatted(id, ALL));
            }
        }
    }

    /** Parses {@code all}, {@code none} or comma-separated names. */
    static FaultSelection parse(String text) {
        return new FaultSelection(
                switch (text) {
                    case "all" -> ALL;
                    case "none" -> List.of();
                    default -> List.of(text.split(",", -1));
                });
    }

    boolean includes(Fault fault) {
        return ids.contains(fault.id());
    }

    boolean includesJvmKills() {
        return ids.contains(JVM_KILLS);
    }
}
