// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.Set;

/** A pending pod, with the kind of its last refusal. */
final class Waiting {
    /** The filters that depend on pods on other nodes. */
    private static final Set<String> TOPOLOGY_FILTERS = Set.of("Spread", "Near", "Apart");

    private final PodRequest pod;
    private final long sinceMillis;
    private boolean refusedForOthers;

    Waiting(PodRequest pod, long sinceMillis) {
        this.pod = pod;
        this.sinceMillis = sinceMillis;
    }

    PodRequest pod() {
        return pod;
    }

    long sinceMillis() {
        return sinceMillis;
    }

    void refused(Decision decision) {
        refusedForOthers = decision.tallies().stream().map(Tally::filter).anyMatch(TOPOLOGY_FILTERS::contains);
    }

    /** Returns whether pods on other nodes may be what blocks it. */
    boolean refusedForOthers() {
        return refusedForOthers;
    }
}
