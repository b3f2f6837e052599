// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Tracks how much the zone can still collect from each wallet while periods are closed. This class does no I/O. */
final class Allowances {
    private final ToLongFunction<String> initialMicros;
    private final Map<String, Long> taken = new HashMap<>();
    private final Map<String, Long> refused = new HashMap<>();
    private final Set<String> refusedProjects = new HashSet<>();

    Allowances(ToLongFunction<String> initialMicros) {
        this.initialMicros = initialMicros;
    }

    /** A first-version pot lets the zone charge a whole balance. */
    static Allowances unlimited() {
        return new Allowances(_ -> Long.MAX_VALUE);
    }

    /** Returns the part of an amount that the wallet's allowance covers, and counts it as collected. */
    long take(String wallet, long micros) {
        long granted = Math.min(micros, left(wallet));
        taken.merge(wallet, granted, Long::sum);
        return granted;
    }

    long left(String wallet) {
        return initialMicros.applyAsLong(wallet) - taken.getOrDefault(wallet, 0L);
    }

    /** Records that a project's wallet has funds for a charge, but no allowance. */
    void refuse(String projectUid, String wallet, long micros) {
        refused.merge(wallet, micros, Long::sum);
        refusedProjects.add(projectUid);
    }

    Set<String> refusedProjects() {
        return refusedProjects;
    }

    /** Returns the wallets that could not pay in full, and were asked for more than their limit for the period. */
    Set<String> overLimit(ToLongFunction<String> periodLimitMicros) {
        return refused.keySet().stream()
                .filter(wallet -> taken.getOrDefault(wallet, 0L) + refused.getOrDefault(wallet, 0L)
                        > periodLimitMicros.applyAsLong(wallet))
                .collect(Collectors.toSet());
    }
}
