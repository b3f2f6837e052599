// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of scheduling a pod, with its explanation.
 *
 * @param node the chosen node, or empty if none fits
 * @param nodes the zone's size
 * @param looked the nodes examined, which are all if none fits
 * @param fitting the examined nodes that fit
 * @param tallies the refusal reasons, most common first
 * @param verdicts at most {@value #MAX_VERDICTS}, the chosen node first; in a larger zone, the {@value #MAX_BEST}
 *     best or, if none fits, only refused ones
 * @param advice what would make an unschedulable pod fit
 * @param preemption the planned preemption, if no node fits
 */
public record Decision(
        Optional<String> node,
        int nodes,
        int looked,
        int fitting,
        List<Tally> tallies,
        List<Verdict> verdicts,
        List<String> advice,
        Optional<Preemption> preemption) {
    /** The maximum number of nodes listed individually. */
    public static final int MAX_VERDICTS = 20;
    /** The fitting nodes listed in a larger zone. Every pod stores its decision, so it must be small. */
    static final int MAX_BEST = 5;

    /** The decision for a pod for which no search ran. */
    static final Decision NONE =
            new Decision(Optional.empty(), 0, 0, 0, List.of(), List.of(), List.of(), Optional.empty());

    private static final int MAX_REASONS = 8;

    /** Returns one sentence, such as {@code 0 of 3 nodes fit: 3 lack 500m CPU (largest free 200m on node-1)}. */
    public String summary() {
        List<String> reasons = new ArrayList<>();
        for (Tally tally : tallies.subList(0, Math.min(tallies.size(), MAX_REASONS))) {
            reasons.add(describe(tally));
        }
        if (tallies.size() > MAX_REASONS) {
            reasons.add((tallies.size() - MAX_REASONS) + " reasons more");
        }
        String found = fitting + " of " + looked + " nodes fit";
        String rest = looked == nodes ? "" : " (enough to choose from, " + (nodes - looked) + " more not looked at)";
        String chosen = node.map(name -> "; chose " + name).orElse("");
        return found + rest + chosen + (reasons.isEmpty() ? "" : ": " + String.join(", ", reasons));
    }

    /** Returns the summary with advice, such as {@code …; needs 300m CPU more on node-1}. */
    public String explanation() {
        List<String> sentences = new ArrayList<>();
        sentences.add(summary());
        sentences.addAll(advice);
        preemption.ifPresent(plan -> sentences.add(
                plan.victims().isEmpty()
                        ? "terminating replicas on " + plan.node() + " will free capacity"
                        : plan.victims().size() + " of lower priority on " + plan.node() + " will be preempted"));
        return String.join("; ", sentences);
    }

    private static String describe(Tally tally) {
        boolean one = tally.nodes() == 1;
        boolean lack = Refusal.isLack(tally.reason());
        String verb = lack ? (one ? " lacks " : " lack ") : one ? " is " : " are ";
        String free =
                tally.free() == null ? "" : " (largest free " + tally.free().text() + " on " + tally.nearest() + ")";
        return tally.nodes() + verb + Refusal.lacking(tally.reason()) + free;
    }
}
