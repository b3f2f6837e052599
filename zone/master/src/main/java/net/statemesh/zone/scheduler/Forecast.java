// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Predicts the node of a pod that is about to be created. A prediction counts for later ones until its pod is placed,
 * so that a batch does not overfill a node. It takes no capacity from existing pods.
 */
final class Forecast {
    static final long LIFETIME_MILLIS = 30_000;
    private static final int MAX_PREDICTIONS = 1024;

    private record Prediction(PodRequest pod, String node, long madeMillis) {}

    private final SequencedMap<String, Prediction> predictions = new LinkedHashMap<>();

    /** Returns whether the best node has the pod's runtime features or, if all are full, whether each eligible one has. */
    boolean supports(PodRequest pod, NodeLedger ledger, long nowMillis) {
        forget(pod.key());
        predictions.values().removeIf(prediction -> nowMillis - prediction.madeMillis() >= LIFETIME_MILLIS);
        PodRequest anywhere = new PodRequest(
                pod.key(),
                pod.key(),
                pod.demands().onAnyRuntime(),
                pod.application(),
                pod.resources(),
                pod.priority(),
                pod.policy(),
                pod.images(),
                pod.spread(),
                pod.near(),
                pod.apart(),
                pod.gang(),
                pod.copiesOn(),
                pod.labels());
        Optional<String> best = bestNode(anywhere, ledger);
        best.ifPresent(node -> predictions.put(pod.key(), new Prediction(anywhere, node, nowMillis)));
        if (predictions.size() > MAX_PREDICTIONS) {
            predictions.pollFirstEntry();
        }
        List<NodeState> candidates = best.flatMap(ledger::node)
                .map(List::of)
                .orElseGet(() -> ledger.few(ledger.eligible(anywhere.demands()), pod.policy()));
        return !candidates.isEmpty()
                && candidates.stream().allMatch(node -> IsolationFilters.runtime(pod.demands(), node.facts()) == null);
    }

    void forget(String key) {
        predictions.remove(key);
    }

    private Optional<String> bestNode(PodRequest pod, NodeLedger ledger) {
        try {
            predictions.values().forEach(prediction -> ledger.assume(prediction.pod(), prediction.node()));
            return Scheduler.decide(pod, ledger).node();
        } finally {
            predictions
                    .values()
                    .forEach(prediction -> ledger.removePod(prediction.pod().uid()));
        }
    }
}
