// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What one machine's log has for a query. Nodes are not trusted, so the constructors reject text that is unsafe to print. */
public record Findings(List<Match> matches, List<Gap> gaps) {
    static final String UNKNOWN_PROJECT = "(unknown)";
    private static final Pattern PRINTABLE = Pattern.compile("\\p{Print}{0,300}");

    /** What a connection has in common with the query, from the strongest evidence to the weakest. */
    public enum Basis {
        @JsonProperty("address")
        ADDRESS,
        @JsonProperty("port")
        PORT,
        @JsonProperty("destination")
        DESTINATION
    }

    public record Match(
            String project,
            Basis basis,
            int protocol,
            String podAddress,
            String source,
            String destination,
            long fromEpochMillis,
            long toEpochMillis) {
        public Match {
            Objects.requireNonNull(basis);
            requirePrintable(project, podAddress, source, destination);
        }

        long distanceMillis(long epochMillis) {
            return Math.max(0, Math.max(fromEpochMillis - epochMillis, epochMillis - toEpochMillis));
        }
    }

    /** A period in which the records of one project are missing, or those of all if {@code project} is empty. */
    public record Gap(long fromEpochMillis, long toEpochMillis, String project, String reason) {
        public Gap {
            requirePrintable(project, reason);
        }

        static Gap of(Segment.Period period, String project, String reason) {
            return new Gap(period.fromMillis(), period.toMillis(), project, reason);
        }
    }

    public Findings {
        matches = List.copyOf(matches);
        gaps = List.copyOf(gaps);
    }

    private static void requirePrintable(String... texts) {
        if (!Stream.of(texts).allMatch(PRINTABLE.asMatchPredicate())) {
            throw new IllegalArgumentException("findings may contain only short ASCII text");
        }
    }
}
