// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.validator.event.SignedEvent;

/**
 * Counts the upgrade signals of one epoch. The next epoch has the next version if the atropos that ends this one
 * observes signals from a quorum of the <em>next</em> validators. They can then continue alone, and outdated validators
 * cannot decide a block. It runs on the core thread.
 */
final class UpgradeVote {
    private final EventArchive archive;
    private final UpgradeSignal signal;
    private final Set<Long> seen = new HashSet<>();

    UpgradeVote(EventArchive archive, Engine engine, EpochRecord epoch) {
        this.archive = archive;
        signal = UpgradeSignal.of(epoch.protocolVersion() + 1, engine);
    }

    UpgradeSignal signal() {
        return signal;
    }

    void observe(SignedEvent event) {
        if (signal.isIn(event)) {
            seen.add(event.event().creator());
        }
    }

    /** The validators whose signals this node has received. */
    Set<Long> supporters() {
        return seen;
    }

    /** Whether the upgrade passes. It reads the stored events only if a quorum's signals have arrived. */
    boolean passes(EventId atropos, EpochRecord next) {
        return next.isQuorum(seen) && recount(atropos, next);
    }

    /** Depends on stored events alone, so it also works for an epoch that an earlier release has ended. */
    boolean recount(EventId atropos, EpochRecord next) {
        Set<Long> supporters = new HashSet<>();
        // Parents have lower ids than their children, so descending order visits each event once.
        NavigableSet<EventId> unvisited = new TreeSet<>(Set.of(atropos));
        while (!unvisited.isEmpty()) {
            SignedEvent event = archive.stored(unvisited.removeLast());
            if (event != null) {
                unvisited.addAll(event.event().parents());
                if (signal.isIn(event)) {
                    supporters.add(event.event().creator());
                }
            }
        }
        return next.isQuorum(supporters);
    }
}
