// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import net.statemesh.api.price.Prices;

/**
 * Caps the prices of a new pod or volume replica at those of one with the same workload and requests whose node has
 * failed. Not thread-safe.
 */
final class ReplicaPrices {
    /** The end of a pod and the failure of its node arrive through different watches, in any order. */
    private static final long FAILURE_DELAY_SECONDS = 10;

    private static final long REPLACEMENT_SECONDS = Duration.ofDays(7).toSeconds();

    /** Keeps the checkpoint within the size of a ConfigMap. */
    private static final int MAX_SAVED = 10_000;

    /** The names are stored. The prices of earlier states are saved first. */
    enum State {
        /** Its node has failed, and nothing has replaced it yet. */
        FAILED,
        /** It pays less than its node asks. */
        INHERITED,
        REGULAR,
        /** It has passed its prices on, and pays them itself if its node returns. */
        REPLACED
    }

    /** @param group a hash of the project, the workload and the requests */
    record Replica(String id, UUID group, String node, Prices prices, State state, long seenAt) {
        Replica in(State next) {
            return new Replica(id, group, node, prices, next, seenAt);
        }
    }

    private final Map<String, Replica> replicas = new LinkedHashMap<>();
    private final Map<UUID, List<Replica>> failed = new HashMap<>();

    ReplicaPrices(List<Replica> saved) {
        saved.forEach(replica -> replicas.put(replica.id(), replica));
    }

    /** Begins a sample, given the IDs of everything on live nodes. */
    void update(long now, Set<String> present, Predicate<String> isLive) {
        replicas.replaceAll(
                (_, each) -> each.state() == State.REPLACED || isLive.test(each.node()) ? each : each.in(State.FAILED));
        replicas.values()
                .removeIf(each -> !present.contains(each.id()) && now - each.seenAt() > retentionSeconds(each.state()));
        failed.clear();
        replicas.values().stream()
                .filter(each -> each.state() == State.FAILED && !present.contains(each.id()))
                .forEach(each -> failed.computeIfAbsent(each.group(), _ -> new ArrayList<>())
                        .add(each));
    }

    /** Returns what a replica in service pays, given what its node asks. */
    Prices of(Billable billable, Prices asked, long now) {
        Replica known = replicas.get(billable.id());
        UUID group = known == null ? groupOf(billable) : known.group();
        Prices prices = asked.min(known == null ? inherit(group) : known.prices());
        State state = prices.equals(asked) ? State.REGULAR : State.INHERITED;
        boolean replaced = known != null && known.state() == State.REPLACED;
        replicas.put(
                billable.id(),
                new Replica(billable.id(), group, billable.node(), prices, replaced ? State.REPLACED : state, now));
        return prices;
    }

    /** Returns what the next leading master needs. No failover can raise prices that equal the cap. */
    List<Replica> toSave(Prices cap) {
        return replicas.values().stream()
                .filter(each -> !each.prices().equals(cap))
                .sorted(Comparator.comparing(Replica::state))
                .limit(MAX_SAVED)
                .toList();
    }

    private Prices inherit(UUID group) {
        List<Replica> waiting = failed.get(group);
        if (waiting == null || waiting.isEmpty()) {
            return Prices.NONE;
        }
        Replica predecessor = Collections.max(waiting, Comparator.comparingLong(Replica::seenAt));
        waiting.remove(predecessor);
        replicas.put(predecessor.id(), predecessor.in(State.REPLACED));
        return predecessor.prices();
    }

    private static long retentionSeconds(State state) {
        return state == State.FAILED || state == State.REPLACED ? REPLACEMENT_SECONDS : FAILURE_DELAY_SECONDS;
    }

    private static UUID groupOf(Billable billable) {
        return UUID.nameUUIDFromBytes(
                (billable.project() + " " + billable.workload() + " " + billable.requested()).getBytes(UTF_8));
    }
}
