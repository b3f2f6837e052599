// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.node.trace.Findings.Basis;
import net.statemesh.node.trace.Findings.Match;

/**
 * The conclusion from the logs of some machines, as {@code statemesh abuse trace -o json} prints it.
 *
 * @param project empty unless the verdict is {@code FOUND}
 * @param candidates the projects with the strongest evidence
 */
public record TraceResult(Verdict verdict, String project, List<String> candidates, Map<String, Findings> machines) {
    public enum Verdict {
        @JsonProperty("found")
        FOUND,
        @JsonProperty("probable")
        PROBABLE,
        @JsonProperty("ambiguous")
        AMBIGUOUS,
        @JsonProperty("incomplete")
        INCOMPLETE,
        @JsonProperty("none")
        NONE
    }

    /** Draws the conclusion. Unless the machines are known to have had the address, their claim is only probable. */
    public static TraceResult of(TraceQuery query, Map<String, Findings> machines, boolean hadAddress) {
        List<Match> matches = machines.values().stream()
                .flatMap(each -> each.matches().stream())
                .toList();
        Basis best = matches.stream()
                .map(Match::basis)
                .min(Comparator.naturalOrder())
                .orElse(Basis.ADDRESS);
        List<Match> strongest =
                matches.stream().filter(match -> match.basis() == best).toList();
        List<String> candidates =
                strongest.stream().map(Match::project).distinct().sorted().toList();
        // Two connections never share both addresses and ports at once, so another project's records cannot matter.
        boolean isUnique = query.port() != 0
                && query.destinationPort() != 0
                && strongest.stream().anyMatch(match -> match.distanceMillis(query.epochMillis()) == 0);
        boolean hasGap = machines.values().stream()
                .flatMap(each -> each.gaps().stream())
                .anyMatch(gap -> gap.project().isEmpty() || !isUnique);
        Verdict verdict;
        if (candidates.size() > 1) {
            verdict = Verdict.AMBIGUOUS;
        } else if (candidates.isEmpty()) {
            verdict = hasGap ? Verdict.INCOMPLETE : Verdict.NONE;
        } else if (candidates.contains(Findings.UNKNOWN_PROJECT)) {
            verdict = Verdict.INCOMPLETE;
        } else {
            verdict = hadAddress && best == Basis.ADDRESS && !hasGap ? Verdict.FOUND : Verdict.PROBABLE;
        }
        return new TraceResult(
                verdict, verdict == Verdict.FOUND ? candidates.getFirst() : "", candidates, new TreeMap<>(machines));
    }
}
