// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.placement;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Annotations;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's latest decision for a replica, stored in the pod annotation {@link Annotations#DECISION}:
 *
 * <pre>
 * {"node":"n1", "fitting":2, "looked":3, "total":3,
 *  "nodes":{"n1":{"total":0.8,"scores":{"Spread":1.0}}, "n3":{"refused":["lack 500m CPU"],"filters":["Cpu"]}},
 *  "reasons":[{"filter":"Cpu","reason":"lack 500m CPU","nodes":1,"alone":1,"nearest":"n3","free":"200m"}],
 *  "advice":["needs 300m CPU more on n3"],
 *  "preemption":{"node":"n3","victims":["team/batch-1"]}}
 * </pre>
 *
 * <p>Pods outlive master upgrades, so fields may be added but never renamed or removed. Readers tolerate missing and
 * unknown fields.
 *
 * @param node the chosen node; empty if none fits
 * @param fitting how many of the evaluated nodes fit
 * @param looked how many nodes were evaluated
 * @param total the zone's node count; 0 in decisions of early versions, which listed every node
 * @param nodes the results for the listed nodes, best first
 * @param reasons all rejection reasons, the most frequent first
 * @param advice changes that would make the replica fit, if no node does
 * @param preemption the planned preemption, if no node fits
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PlacementDecision(
        String node,
        int fitting,
        int looked,
        int total,
        Map<String, Candidate> nodes,
        List<Tally> reasons,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> advice,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Preemption preemption) {
    /**
     * The result for one node.
     *
     * @param total the weighted mean of the scores, from 0 to 1; absent if the node was rejected
     * @param scores by name, from 0 to 1
     * @param refused why the replica does not fit; empty if it fits
     * @param filters the filter behind each entry of {@code refused}; empty in decisions of early versions
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Candidate(
            @Nullable Double total, Map<String, Double> scores, List<String> refused, List<String> filters) {
        public Candidate {
            scores = inOrder(scores);
            refused = list(refused);
            filters = list(filters);
        }

        public static Candidate fitting(double total, Map<String, Double> scores) {
            return new Candidate(total, scores, List.of(), List.of());
        }

        public static Candidate refused(List<String> reasons, List<String> filters) {
            return new Candidate(null, Map.of(), reasons, filters);
        }

        /** Returns the filter behind the reason at this index, or an empty string if it is unknown. */
        public String filter(int index) {
            return index < filters.size() ? filters.get(index) : "";
        }
    }

    /**
     * How many nodes were rejected for one reason.
     *
     * @param alone how many of them failed for no other reason
     * @param nearest the node that came closest to fitting, if that is meaningful
     * @param free that node's free amount, such as {@code 200m}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Tally(
            String filter,
            String reason,
            int nodes,
            int alone,
            @Nullable String nearest,
            @Nullable String free) {
        public Tally {
            filter = text(filter);
            reason = text(reason);
        }
    }

    /**
     * The preemption of lower-priority replicas on a node.
     *
     * @param victims as {@code PROJECT/REPLICA}; empty if they are already terminating
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Preemption(String node, List<String> victims) {
        public Preemption {
            node = text(node);
            victims = list(victims);
        }
    }

    public PlacementDecision {
        node = text(node);
        nodes = inOrder(nodes);
        reasons = list(reasons);
        advice = list(advice);
    }

    /** Parses the annotation. Returns empty if it is missing or malformed. */
    public static Optional<PlacementDecision> parse(@Nullable String annotation) {
        try {
            return annotation == null || annotation.isBlank()
                    ? Optional.empty()
                    : Optional.ofNullable(Json.standard().readValue(annotation, PlacementDecision.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    public String json() {
        return Json.text(this);
    }

    private static String text(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }

    private static <T> List<T> list(@Nullable List<T> list) {
        return list == null ? List.of() : list.stream().filter(Objects::nonNull).toList();
    }

    private static <T> Map<String, T> inOrder(@Nullable Map<String, T> map) {
        Map<String, T> copy = new LinkedHashMap<>(map == null ? Map.of() : map);
        copy.values().removeIf(Objects::isNull);
        return Collections.unmodifiableMap(copy);
    }
}
