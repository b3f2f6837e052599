// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.api.Reason;
import net.statemesh.api.application.UpdateStrategy;

/**
 * One step from the live replicas towards the desired ones. It is a pure function, which the planner calls again after
 * every change.
 *
 * <p>A rolling step removes old ready replicas while more than {@code desired} are ready, and old unready ones to free
 * a slot. It then creates new replicas up to the surge. It never leaves fewer ready replicas than the lesser of
 * {@code desired} and the number ready before, and never grows beyond {@code desired + SURGE} live ones. The steps
 * converge to exactly {@code desired} replicas of the wanted revision, and stall if those do not become ready.
 *
 * <p>A simultaneous step removes all old revisions at once, without these guarantees. Replicas of the wanted revision
 * on a draining node count as old, but only rolling steps replace them.
 *
 * @param create how many replicas of the wanted revision to create
 */
public record Rollout(int create, List<Removal> removals) {
    /** The extra live replicas allowed during a rollout. */
    static final int SURGE = 1;

    /** A replica to remove, with a {@link Reason}. */
    public record Removal(Replica replica, String reason) {}

    /** Plans a step for replicas that all have the wanted revision. */
    public static Rollout ofEquals(int desired, List<Replica> live, Predicate<Replica> leaving) {
        return next(desired, UpdateStrategy.ROLLING, _ -> true, live, leaving);
    }

    /**
     * Plans a step.
     *
     * @param leaving whether a replica must leave its node
     */
    static Rollout next(
            int desired, UpdateStrategy strategy, String revision, List<Replica> live, Predicate<Replica> leaving) {
        return next(desired, strategy, replica -> replica.revision().equals(revision), live, leaving);
    }

    private static Rollout next(
            int desired,
            UpdateStrategy strategy,
            Predicate<Replica> isWanted,
            List<Replica> live,
            Predicate<Replica> leaving) {
        boolean together =
                strategy == UpdateStrategy.SIMULTANEOUS && !live.stream().allMatch(isWanted);
        Predicate<Replica> stays = together ? isWanted : isWanted.and(leaving.negate());
        List<Replica> updated = live.stream().filter(stays).toList();
        List<Replica> outdated = live.stream().filter(stays.negate()).toList();
        Function<Replica, String> why = replica -> isWanted.test(replica) ? Reason.NODE_DRAINED : Reason.NEW_REVISION;
        if (outdated.isEmpty()) {
            return new Rollout(
                    Math.max(0, desired - updated.size()),
                    removals(removable(updated, updated.size() - desired), scaledDown -> Reason.SCALED_DOWN));
        }
        return together ? simultaneous(desired, updated, outdated, why) : rolling(desired, updated, outdated, why);
    }

    private static Rollout simultaneous(
            int desired, List<Replica> updated, List<Replica> outdated, Function<Replica, String> why) {
        List<Removal> removals = new ArrayList<>(removals(outdated, why));
        removals.addAll(removals(removable(updated, updated.size() - desired), scaledDown -> Reason.SCALED_DOWN));
        return new Rollout(Math.max(0, desired - updated.size()), List.copyOf(removals));
    }

    private static Rollout rolling(
            int desired, List<Replica> updated, List<Replica> outdated, Function<Replica, String> why) {
        int ready = readyCount(updated) + readyCount(outdated);
        List<Replica> oldReady = outdated.stream().filter(Replica::ready).toList();
        List<Replica> oldUnready = outdated.stream().filter(r -> !r.ready()).toList();
        int surplusReady = Math.min(oldReady.size(), Math.max(0, ready - desired));

        List<Removal> removals = new ArrayList<>();
        removals.addAll(removals(removable(oldReady, surplusReady), why));
        removals.addAll(removals(removable(updated, updated.size() - desired), scaledDown -> Reason.SCALED_DOWN));
        int total = updated.size() + outdated.size() - removals.size();
        removals.addAll(removals(removable(oldUnready, unreadyToRemove(desired, updated, total)), why));
        total = updated.size() + outdated.size() - removals.size();
        int create = Math.max(0, Math.min(desired - updated.size(), desired + SURGE - total));
        return new Rollout(create, List.copyOf(removals));
    }

    /** Old unready replicas are removed to free a slot, or once all new replicas are ready. */
    private static int unreadyToRemove(int desired, List<Replica> updated, int total) {
        if (readyCount(updated) >= desired) {
            return total;
        }
        int wantedRoom = updated.size() < desired ? 1 : 0;
        return Math.max(0, total + wantedRoom - (desired + SURGE));
    }

    private static int readyCount(List<Replica> replicas) {
        return (int) replicas.stream().filter(Replica::ready).count();
    }

    private static List<Removal> removals(List<Replica> replicas, Function<Replica, String> why) {
        return replicas.stream()
                .map(replica -> new Removal(replica, why.apply(replica)))
                .toList();
    }

    /**
     * Chooses replicas to remove: unscheduled first, then unready, then from the node with the most replicas, then the
     * newest.
     *
     * @param count may be negative or exceed the list's size
     */
    static List<Replica> removable(List<Replica> replicas, int count) {
        List<Replica> left = new ArrayList<>(replicas);
        Map<String, Integer> perNode = new HashMap<>();
        left.forEach(replica -> perNode.merge(node(replica), 1, Integer::sum));
        Comparator<Replica> leastMissed = Comparator.<Replica, Boolean>comparing(replica -> replica.node() != null)
                .thenComparing(Replica::ready)
                .thenComparingInt(replica -> -perNode.getOrDefault(node(replica), 0))
                .thenComparing(Replica::createdAt, Comparator.reverseOrder())
                .thenComparing(Replica::name);
        List<Replica> chosen = new ArrayList<>();
        while (chosen.size() < count && !left.isEmpty()) {
            Replica next = left.stream().min(leastMissed).orElseThrow();
            left.remove(next);
            perNode.merge(node(next), -1, Integer::sum);
            chosen.add(next);
        }
        return chosen;
    }

    private static String node(Replica replica) {
        return replica.node() == null ? "" : replica.node();
    }
}
