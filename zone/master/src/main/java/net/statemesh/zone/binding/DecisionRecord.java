// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.binding;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.placement.PlacementDecision;
import net.statemesh.zone.scheduler.Decision;
import net.statemesh.zone.scheduler.PlacedPod;
import net.statemesh.zone.scheduler.Preemption;
import net.statemesh.zone.scheduler.Refusal;
import net.statemesh.zone.scheduler.Tally;
import net.statemesh.zone.scheduler.Verdict;

/** Converts a decision to the form that is stored in the pod's annotation. */
final class DecisionRecord {
    static final int MAX_REASONS = 20;
    private static final double THOUSANDTHS = 1000;

    private DecisionRecord() {}

    static PlacementDecision of(Decision decision) {
        Map<String, PlacementDecision.Candidate> nodes = new LinkedHashMap<>();
        decision.verdicts().forEach(verdict -> nodes.put(verdict.node(), candidate(verdict)));
        return new PlacementDecision(
                decision.node().orElse(""),
                decision.fitting(),
                decision.looked(),
                decision.nodes(),
                nodes,
                decision.tallies().stream()
                        .limit(MAX_REASONS)
                        .map(DecisionRecord::tally)
                        .toList(),
                decision.advice(),
                decision.preemption().map(DecisionRecord::preemption).orElse(null));
    }

    private static PlacementDecision.Candidate candidate(Verdict verdict) {
        if (!verdict.fits()) {
            return PlacementDecision.Candidate.refused(
                    verdict.refusals().stream().map(DecisionRecord::text).toList(),
                    verdict.refusals().stream().map(Refusal::filter).toList());
        }
        Map<String, Double> scores = new LinkedHashMap<>();
        verdict.scores().forEach((name, rate) -> scores.put(name, rounded(rate)));
        return PlacementDecision.Candidate.fitting(rounded(verdict.total()), scores);
    }

    private static String text(Refusal refusal) {
        return refusal.reason()
                + (refusal.free() == null ? "" : " (" + refusal.free().text() + " free)");
    }

    private static PlacementDecision.Tally tally(Tally tally) {
        Refusal.Figure free = tally.free();
        return new PlacementDecision.Tally(
                tally.filter(),
                tally.reason(),
                tally.nodes(),
                tally.alone(),
                free == null ? null : tally.nearest(),
                free == null ? null : free.text());
    }

    private static PlacementDecision.Preemption preemption(Preemption plan) {
        List<String> victims = plan.victims().stream().map(PlacedPod::key).toList();
        return new PlacementDecision.Preemption(plan.node(), victims);
    }

    private static double rounded(double rate) {
        return Math.round(rate * THOUSANDTHS) / THOUSANDTHS;
    }
}
