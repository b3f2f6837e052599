// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A version range in the syntax of npm, Composer, Bundler or Python packages.
 *
 * @param alternatives each is a list of bounds that must all hold
 */
record VersionRange(List<List<Bound>> alternatives) {
    private static final Pattern BOUND = Pattern.compile(
            "\\G[\\s,]*(>=|<=|~=|~>|!=|={1,3}|[<>^~]|)\\s*[vV]?(?:(\\d{1,4}(?:\\.\\d{1,4}){0,2})(?:\\.[xX*])*|[xX*])(?=[\\s,<>]|$)[\\s,]*");
    /** Stands for the newest release of a line. */
    private static final int NEWEST = 9999;

    private static final int PARTS = 3;

    record Bound(String operator, String version) {
        boolean admits(int[] candidate) {
            int[] own = parts(version);
            int order = Arrays.compare(candidate, 0, own.length, own, 0, own.length);
            return switch (operator) {
                case ">=" -> order >= 0;
                case ">" -> order > 0;
                case "<=" -> order <= 0;
                case "<" -> order < 0;
                case "!=" -> order != 0;
                case "^" -> order >= 0 && shares(candidate, own, 1);
                case "~" -> order >= 0 && shares(candidate, own, Math.min(2, own.length));
                case "~=", "~>" -> order >= 0 && shares(candidate, own, Math.max(1, own.length - 1));
                default -> order == 0;
            };
        }

        private static boolean shares(int[] one, int[] other, int parts) {
            return Arrays.equals(one, 0, parts, other, 0, parts);
        }
    }

    /** Parses a range. For {@code composer}, {@code ~8.1} ends before 9; otherwise it ends before 8.2. */
    static Optional<VersionRange> parse(String text, boolean composer) {
        List<List<Bound>> alternatives = new ArrayList<>();
        for (String alternative : text.split("\\|\\|?", -1)) {
            String plain = alternative.strip().replaceFirst("^(\\S+)\\s+-\\s+", ">=$1 <=");
            List<MatchResult> found = BOUND.matcher(plain).results().toList();
            if (found.isEmpty() || found.getLast().end() < plain.length()) {
                return Optional.empty();
            }
            alternatives.add(found.stream()
                    .filter(bound -> bound.group(2) != null)
                    .map(bound ->
                            new Bound(composer && bound.group(1).equals("~") ? "~>" : bound.group(1), bound.group(2)))
                    .toList());
        }
        return Optional.of(new VersionRange(alternatives));
    }

    /**
     * Returns the first line whose newest release is in range, or else the first version that the range names and
     * admits.
     */
    Optional<String> best(List<String> lines) {
        Stream<String> named = alternatives.stream()
                .flatMap(List::stream)
                .flatMap(
                        bound -> Stream.of(bound.version().replaceFirst("^(\\d+\\.\\d+)\\..*", "$1"), bound.version()));
        return Stream.concat(lines.stream(), named).filter(this::admitsNewestOf).findFirst();
    }

    private boolean admitsNewestOf(String line) {
        int[] own = parts(line);
        int[] newest = Arrays.copyOf(own, PARTS);
        Arrays.fill(newest, own.length, PARTS, NEWEST);
        return alternatives.stream().anyMatch(bounds -> bounds.stream().allMatch(bound -> bound.admits(newest)));
    }

    static int[] parts(String version) {
        return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
    }
}
