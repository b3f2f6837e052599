// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.contracts.StakingCalls.Performance;
import net.statemesh.validator.event.SignedEvent;

/**
 * Tracks the validators' participation and the consensus time in an epoch. It uses only confirmed events, so all nodes
 * compute the same values. It runs on the core thread. A restart rebuilds it by replaying the epoch.
 */
final class Activity {
    /** How much later than an empty block a decision may come before the pause counts as downtime. */
    private static final long LATE_MILLIS = 10_000;

    /** The time after which every running validator has certainly had an event confirmed. */
    private static final long CONCLUSIVE_MILLIS = 300_000;

    private final EpochRecord epoch;
    private final long conclusiveMillis;
    private final long longestPauseMillis;
    private final Map<Long, Long> latestMillis = new HashMap<>();
    private final Map<Long, Integer> activeFrames = new HashMap<>();
    private int frames;
    private long reachedMillis;
    private long runningMillis;

    Activity(EpochRecord epoch, ChainRules rules) {
        this.epoch = epoch;
        conclusiveMillis = Math.min(CONCLUSIVE_MILLIS, rules.epochMillis());
        longestPauseMillis = rules.emptyBlockMillis() + LATE_MILLIS;
        reachedMillis = epoch.startMillis();
    }

    /** Records the events that a decided frame confirmed. */
    void confirm(List<SignedEvent> events) {
        frames++;
        Set<Long> active = new HashSet<>();
        for (SignedEvent event : events) {
            long creator = event.event().creator();
            latestMillis.merge(creator, event.createdMillis(), Math::max);
            active.add(creator);
        }
        active.forEach(id -> activeFrames.merge(id, 1, Integer::sum));
        long pauseMillis = Math.max(0, medianMillis() - reachedMillis);
        reachedMillis += pauseMillis;
        runningMillis += pauseMillis <= longestPauseMillis ? pauseMillis : 0;
    }

    /** The time for which the epoch mints rewards. Version 1 includes downtime. */
    long rewardedMillis() {
        return epoch.protocolVersion() == Protocol.V1
                ? Math.max(0, medianMillis() - epoch.startMillis())
                : runningMillis;
    }

    /**
     * Returns the weighted median of the validators' latest event times, which a Byzantine third or a wrong clock
     * cannot move far.
     */
    long medianMillis() {
        List<ElectedValidator> byTime = new ArrayList<>(epoch.validators());
        byTime.sort(Comparator.comparingLong(each -> latestMillis.getOrDefault(each.id(), epoch.startMillis())));
        long total = byTime.stream().mapToLong(ElectedValidator::weight).sum();
        long below = 0;
        for (ElectedValidator each : byTime) {
            below += each.weight();
            if (2 * below > total) {
                return latestMillis.getOrDefault(each.id(), epoch.startMillis());
            }
        }
        return epoch.startMillis();
    }

    int frames() {
        return frames;
    }

    /**
     * From version 2 on, an epoch that a double-signer ends before {@code conclusiveMillis} reports no activity, so it
     * moves no weight and leaves its reward to the next one. Otherwise, a few cheap validators could end one epoch
     * after another, and halve the weight of the slowest honest third each time.
     */
    List<Performance> performances(List<Long> cheaters) {
        boolean isCutShort =
                epoch.protocolVersion() != Protocol.V1 && !cheaters.isEmpty() && runningMillis < conclusiveMillis;
        return epoch.validators().stream()
                .map(each -> new Performance(
                        each.id(),
                        isCutShort ? 0 : activeFrames.getOrDefault(each.id(), 0),
                        cheaters.contains(each.id())))
                .toList();
    }
}
