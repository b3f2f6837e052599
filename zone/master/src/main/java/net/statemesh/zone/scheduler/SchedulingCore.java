// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.Seat;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's deterministic state machine: it takes node and pod events, and returns the steps to write. Times are
 * milliseconds of a monotonic clock. Not thread-safe.
 *
 * <p>{@link #next} takes the most important pod from the queue and lets {@link Scheduler} choose a node, whose capacity
 * is reserved immediately. A pod that fits nowhere may preempt others, and is parked until an event could help it, for
 * at most a minute. A gang is decided in one step, and reserves nothing if it does not fit.
 */
public final class SchedulingCore {
    private final NodeLedger ledger = new NodeLedger();
    private final SchedulingQueue queue = new SchedulingQueue();
    private final Map<String, Waiting> waiting = new HashMap<>();
    private final Gangs gangs = new Gangs();
    private final Forecast forecast = new Forecast();
    private final Assessments assessments = new Assessments();
    private PriceList priceList = PriceList.NONE;

    /** Sets the cap for the price offers that later calls of {@code putNode} pass, and returns whether it changed. */
    public boolean usePriceCap(Prices cap) {
        return usePrices(new PriceList(cap, 0, priceList.periodSeconds()));
    }

    /** Does the same with the caps of the trust tiers. */
    public boolean usePrices(PriceList prices) {
        boolean changed = !prices.equals(priceList);
        priceList = prices;
        return changed;
    }

    public void putNode(Node node, long nowMillis) {
        putNode(node, Seat.WITHOUT_ELECTIONS, nowMillis);
    }

    public void putNode(Node node, Seat seat, long nowMillis) {
        putNode(node, seat, false, nowMillis);
    }

    /** Updates a node. {@code allowUnisolated} lets nodes without network policy enforcement serve all projects. */
    public void putNode(Node node, Seat seat, boolean allowUnisolated, long nowMillis) {
        putNode(node, seat, allowUnisolated, OperatorSettings.NONE, nowMillis);
    }

    public void putNode(Node node, Seat seat, boolean allowUnisolated, OperatorSettings operator, long nowMillis) {
        put(NodeFacts.of(node, seat, allowUnisolated, priceList, operator, assessments.put(node)), nowMillis);
    }

    /** Sets the time for later node updates. If it returns true, a standing may have expired, and all nodes must be put again. */
    public boolean setWallTime(Instant time) {
        return assessments.setWallTime(time);
    }

    void put(NodeFacts node, long nowMillis) {
        if (ledger.put(node)) {
            wake(waits -> waits.refusedForOthers() || Scheduler.fits(waits.pod(), node.name(), ledger), nowMillis);
        }
    }

    /** Sets the load, from 0 to 1, that each node reports of itself. It replaces all earlier reports. */
    public void reportLoads(Map<String, Double> loads) {
        ledger.reportLoads(loads);
    }

    public void removeNode(String name, long nowMillis) {
        ledger.removeNode(name);
        assessments.remove(name);
        wake(Waiting::refusedForOthers, nowMillis);
    }

    /** Records a bound or finished pod. */
    public void putPod(Pod pod, long nowMillis) {
        if (StatusConditions.isFinished(pod) || PlacedPod.isChallenge(pod)) {
            removePod(
                    pod.getMetadata().getUid(),
                    pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName(),
                    nowMillis);
        } else {
            put(PlacedPod.of(pod), nowMillis);
        }
    }

    void put(PlacedPod pod, long nowMillis) {
        forget(pod.key(), pod.uid());
        String promised = ledger.nomination(pod.uid()).orElse(null);
        boolean known = ledger.isPlaced(pod.uid());
        String freed = ledger.put(pod).orElse(null);
        capacityFreed(freed, pod.application(), nowMillis);
        capacityFreed(promised, pod.application(), nowMillis);
        if (!known) {
            neighboursChanged(pod.application(), nowMillis);
        }
    }

    /** Removes a pod, whose key is {@code namespace/name}. */
    public void removePod(String uid, String key, long nowMillis) {
        forget(key, uid);
        String promised = ledger.nomination(uid).orElse(null);
        String freed = ledger.removePod(uid).orElse(null);
        capacityFreed(promised, key, nowMillis);
        capacityFreed(freed, key, nowMillis);
    }

    /**
     * Queues a pending pod, and ignores stale events of one that is already placed.
     *
     * @param nominated its nominated node, or null
     */
    public void want(PodRequest pod, @Nullable String nominated, long nowMillis) {
        Waiting before = waiting.get(pod.key());
        if (ledger.isPlaced(pod.uid()) || (before != null && before.pod().equals(pod))) {
            return;
        }
        long sinceMillis = nowMillis;
        if (before != null) {
            sinceMillis = before.pod().uid().equals(pod.uid()) ? before.sinceMillis() : nowMillis;
            forget(pod.key(), before.pod().uid());
        }
        Waiting waits = new Waiting(pod, sinceMillis);
        waiting.put(pod.key(), waits);
        gangs.add(waits);
        queue.add(pod.key(), pod.priority());
        if (nominated != null && ledger.nomination(pod.uid()).isEmpty()) {
            ledger.nominate(pod, nominated);
        }
    }

    /** Sets the replicas that preemption should leave an application. 0 removes the minimum. */
    public void floor(String application, int replicas) {
        ledger.floor(application, replicas);
    }

    /** Releases the pod's reservation, and retries it after a backoff. */
    public void bindFailed(PodRequest pod, long nowMillis) {
        Optional<String> freed = ledger.removePod(pod.uid());
        Waiting waits = waiting.get(pod.key());
        if (waits != null && waits.pod().uid().equals(pod.uid())) {
            gangs.add(waits);
            queue.pause(pod.key(), nowMillis);
        }
        freed.ifPresent(node -> capacityFreed(node, pod.application(), nowMillis));
    }

    /** Retries a pod after a backoff, because its unschedulable condition could not be written. */
    public void reportFailed(PodRequest pod, long nowMillis) {
        queue.park(pod.key(), nowMillis, 0);
    }

    /** Reverts an eviction, so that the victim can be chosen again. */
    public void evictionFailed(String uid) {
        ledger.evict(uid, false);
    }

    /** Returns whether a replacement of a pod on this node would now spread its application more evenly. It reserves nothing. */
    public boolean wouldSpread(PodRequest pod, String node) {
        assessments.regroup(ledger);
        int here = ledger.node(node)
                .map(state -> ledger.applications().stayingAround(pod.application(), state))
                .orElse(0);
        return pod.policy() == Policy.SPREADING
                && Scheduler.decide(pod, ledger)
                        .node()
                        .flatMap(ledger::node)
                        .filter(target -> ledger.applications().stayingAround(pod.application(), target) + 1 < here)
                        .isPresent();
    }

    /** Returns whether the node that is best for a pod which is about to be created supports its isolation. */
    public boolean wouldSupport(PodRequest pod, long nowMillis) {
        assessments.regroup(ledger);
        return forecast.supports(pod, ledger, nowMillis);
    }

    /** Returns when {@link #next} has work without further events, or empty for never. */
    public OptionalLong dueMillis(long nowMillis) {
        return queue.dueMillis(nowMillis).map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    /**
     * Schedules one pod or gang, or returns empty if none is due. A pod that causes an exception is parked first, so
     * that it cannot block the others.
     */
    public Optional<Step> next(long nowMillis) {
        for (Optional<String> key = queue.poll(nowMillis); key.isPresent(); key = queue.poll(nowMillis)) {
            Waiting waits = waiting.get(key.get());
            if (waits != null && !ledger.isPlaced(waits.pod().uid())) {
                Optional<Step> step = decide(waits, nowMillis);
                if (step.isPresent()) {
                    return step;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Step> decide(Waiting waits, long nowMillis) {
        assessments.regroup(ledger);
        try {
            return waits.pod().gang() == null
                    ? Optional.of(schedulePod(waits, nowMillis))
                    : scheduleGang(waits, nowMillis);
        } catch (RuntimeException e) {
            queue.park(waits.pod().key(), nowMillis, SchedulingQueue.MAX_PARKED_MILLIS);
            throw e;
        }
    }

    private Step schedulePod(Waiting waits, long nowMillis) {
        PodRequest pod = waits.pod();
        Decision decision = Scheduler.decide(pod, ledger);
        if (decision.node().isPresent()) {
            String promised = ledger.nomination(pod.uid()).orElse(null);
            assume(new Step.Choice(pod, decision));
            capacityFreed(promised, pod.application(), nowMillis);
            neighboursChanged(pod.application(), nowMillis);
            return new Step.Bind(List.of(new Step.Choice(pod, decision)));
        }
        decision.preemption().ifPresent(plan -> {
            plan.victims().forEach(victim -> ledger.evict(victim.uid(), true));
            ledger.nominate(pod, plan.node());
        });
        waits.refused(decision);
        queue.park(pod.key(), nowMillis, SchedulingQueue.MAX_PARKED_MILLIS);
        return new Step.Wait(List.of(pod), decision, Reason.UNSCHEDULABLE, decision.explanation());
    }

    /** Returns empty while an incomplete gang has not timed out. */
    private Optional<Step> scheduleGang(Waiting waits, long nowMillis) {
        List<Waiting> members = gangs.with(waits.pod());
        Gang rules = Gangs.rules(members);
        int staying = ledger.staying(waits.pod().application());
        long sinceMillis =
                members.stream().mapToLong(Waiting::sinceMillis).min().orElse(nowMillis);
        long leftMillis = sinceMillis + rules.timeoutMillis() - nowMillis;
        if (staying + members.size() < rules.size()) {
            queue.park(waits.pod().key(), nowMillis, leftMillis > 0 ? leftMillis : SchedulingQueue.MAX_PARKED_MILLIS);
            return leftMillis > 0
                    ? Optional.empty()
                    : Optional.of(new Step.Wait(
                            List.of(waits.pod()),
                            Decision.NONE,
                            Reason.GANG_TIMED_OUT,
                            "a gang of " + rules.size() + " replicas is placed when all of them exist; "
                                    + (staying + members.size()) + " do after " + rules.timeoutMillis() / 1000
                                    + " s (does the project's quota stop the others?)"));
        }
        Step step = complete(members, rules, staying, leftMillis, nowMillis);
        if (step instanceof Step.Bind && !ledger.isPlaced(waits.pod().uid())) {
            // The gang was bound without this surplus member, which is the only one that has left the queue.
            queue.pause(waits.pod().key(), nowMillis);
        }
        return Optional.of(step);
    }

    private Step complete(List<Waiting> members, Gang rules, int staying, long leftMillis, long nowMillis) {
        List<Step.Choice> choices = new ArrayList<>();
        Decision last = Decision.NONE;
        for (Waiting member : members) {
            last = Scheduler.decide(member.pod(), ledger);
            if (last.node().isEmpty()) {
                break;
            }
            Step.Choice choice = new Step.Choice(member.pod(), last);
            assume(choice);
            choices.add(choice);
        }
        if (choices.size() == members.size() || (!choices.isEmpty() && staying + choices.size() >= rules.size())) {
            neighboursChanged(members.getFirst().pod().application(), nowMillis);
            return new Step.Bind(List.copyOf(choices));
        }
        choices.forEach(choice -> {
            var _ = ledger.removePod(choice.pod().uid());
        });
        for (Waiting member : members) {
            member.refused(last);
            gangs.add(member);
            queue.park(member.pod().key(), nowMillis, leftMillis > 0 ? leftMillis : SchedulingQueue.MAX_PARKED_MILLIS);
        }
        String message = "a gang of " + rules.size() + " replicas gets nodes for all or none: "
                + (staying + choices.size()) + " have or would get one, the next does not: " + last.explanation();
        return new Step.Wait(
                members.stream().map(Waiting::pod).toList(),
                last,
                leftMillis > 0 ? Reason.UNSCHEDULABLE : Reason.GANG_TIMED_OUT,
                leftMillis > 0 ? message : "after " + rules.timeoutMillis() / 1000 + " s: " + message);
    }

    /** The pod keeps its queue entry until the binding is confirmed, so that its backoff survives a failure. */
    private void assume(Step.Choice choice) {
        ledger.assume(choice.pod(), choice.decision().node().orElseThrow());
        gangs.remove(choice.pod());
        forecast.forget(choice.pod().key());
    }

    private void forget(String key, String uid) {
        Waiting waits = waiting.get(key);
        if (waits != null && waits.pod().uid().equals(uid)) {
            waiting.remove(key);
            queue.remove(key);
            gangs.remove(waits.pod());
        }
    }

    /**
     * Wakes the pods that freed capacity may help.
     *
     * @param about any {@code namespace/name} in the project that freed it
     */
    private void capacityFreed(@Nullable String node, String about, long nowMillis) {
        if (node != null) {
            wake(
                    waits -> (waits.refusedForOthers() && isSameProject(waits.pod(), about))
                            || Scheduler.fits(waits.pod(), node, ledger),
                    nowMillis);
        }
    }

    /** Wakes the project's pods that wait because of affinity or spread rules. */
    private void neighboursChanged(String application, long nowMillis) {
        wake(waits -> waits.refusedForOthers() && isSameProject(waits.pod(), application), nowMillis);
    }

    private void wake(Predicate<Waiting> helped, long nowMillis) {
        if (queue.hasParked()) {
            queue.wake(
                    key -> {
                        Waiting waits = waiting.get(key);
                        return waits != null && helped.test(waits);
                    },
                    nowMillis);
        }
    }

    private static boolean isSameProject(PodRequest pod, String about) {
        int slash = about.indexOf('/');
        return pod.application().regionMatches(0, about, 0, slash + 1);
    }

    /** Exposes the ledger to tests and benchmarks, which must not modify it. */
    NodeLedger ledger() {
        return ledger;
    }
}
