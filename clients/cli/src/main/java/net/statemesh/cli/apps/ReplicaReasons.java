// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import net.statemesh.api.Annotations;
import net.statemesh.api.placement.PlacementDecision;
import net.statemesh.cli.output.Ages;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Explains a replica's placement and why its containers exited.
 *
 * @param node empty until it is scheduled
 * @param decision the scheduler's record, including fields that this version does not know
 * @param placement the parsed record, or null if there is none
 * @param pod the API server's response
 */
record ReplicaReasons(
        String name,
        String node,
        JsonNode decision,
        @Nullable PlacementDecision placement,
        JsonNode pod) {

    static ReplicaReasons of(JsonNode pod) {
        String recorded =
                pod.at("/metadata/annotations").path(Annotations.DECISION).asText("");
        return new ReplicaReasons(
                pod.at("/metadata/name").asText(),
                pod.at("/spec/nodeName").asText(""),
                Json.treeOrMissing(recorded),
                PlacementDecision.parse(recorded).orElse(null),
                pod);
    }

    List<String> lines(Instant now) {
        List<String> lines = new ArrayList<>();
        lines.add("  " + name + (node.isEmpty() ? " has no node yet" : " is on " + node));
        for (JsonNode condition : pod.at("/status/conditions")) {
            if (condition.path("type").asText().equals("PodScheduled")
                    && condition.path("status").asText().equals("False")) {
                lines.add("    " + condition.path("message").asText());
            }
        }
        if (placement != null) {
            placement(placement, lines);
        }
        for (JsonNode status : pod.at("/status/containerStatuses")) {
            containerLines(status, now, lines);
        }
        return lines;
    }

    private void placement(PlacementDecision decision, List<String> lines) {
        decision.nodes()
                .forEach((candidate, found) -> lines.add("    " + candidate + "  " + verdict(candidate, found)));
        int more = decision.total() - decision.nodes().size();
        if (more > 0) {
            lines.add("    " + more + (more == 1 ? " node" : " nodes") + " more, "
                    + (decision.total() - decision.looked()) + " of them not evaluated"
                    + (decision.reasons().isEmpty() ? "" : "; by filter:"));
            decision.reasons().forEach(tally -> lines.add("      " + describe(tally)));
        }
        decision.advice().forEach(advice -> lines.add("    to make it fit: " + advice));
        PlacementDecision.Preemption preemption = decision.preemption();
        if (preemption != null) {
            lines.add("    capacity is being freed on " + preemption.node()
                    + (preemption.victims().isEmpty()
                            ? " by terminating replicas"
                            : " by terminating " + String.join(", ", preemption.victims())));
        }
    }

    private static String describe(PlacementDecision.Tally tally) {
        return tally.filter() + " refused " + tally.nodes() + ": " + tally.reason()
                + (tally.alone() == 0 ? "" : ", " + tally.alone() + " of them for this alone")
                + (tally.free() == null ? "" : " (largest free " + tally.free() + " on " + tally.nearest() + ")");
    }

    private String verdict(String candidate, PlacementDecision.Candidate found) {
        if (!found.refused().isEmpty()) {
            List<String> reasons = new ArrayList<>();
            for (int i = 0; i < found.refused().size(); i++) {
                String filter = found.filter(i);
                reasons.add(found.refused().get(i) + (filter.isEmpty() ? "" : " [" + filter + "]"));
            }
            return "not here: " + String.join(", ", reasons);
        }
        List<String> scores = new ArrayList<>();
        found.scores().forEach((score, rate) -> scores.add(score + " " + number(rate)));
        return (candidate.equals(node) ? "here: " : "would fit: ")
                + number(Objects.requireNonNullElse(found.total(), 0.0)) + " (" + String.join(", ", scores) + ")";
    }

    private static void containerLines(JsonNode status, Instant now, List<String> lines) {
        String container = status.path("name").asText();
        JsonNode waiting = status.at("/state/waiting");
        if (waiting.isObject()) {
            lines.add("    container " + container + " is waiting: "
                    + waiting.path("reason").asText()
                    + suffix(waiting.path("message").asText("")));
        }
        for (String state : List.of("/state/terminated", "/lastState/terminated")) {
            JsonNode ended = status.at(state);
            if (ended.isObject()) {
                lines.add("    container " + container + " exited "
                        + Ages.since(ended.path("finishedAt").asText(""), now)
                        + " ago with exit code " + ended.path("exitCode").asInt() + ": "
                        + ended.path("reason").asText()
                        + suffix(ended.path("message").asText("")));
            }
        }
        if (status.path("restartCount").asInt() > 0) {
            lines.add("    container " + container + " was restarted "
                    + status.path("restartCount").asInt() + " times");
        }
    }

    private static String suffix(String message) {
        return message.isEmpty() ? "" : ", " + message.strip();
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
