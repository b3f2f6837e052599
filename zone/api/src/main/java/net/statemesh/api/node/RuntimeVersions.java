// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The releases of a node's container runtime, and their known container escapes. A distribution's backported fixes are
 * not recognized. Each argument is a text that contains a version, and becomes empty if it has none.
 */
public record RuntimeVersions(String runc, String containerd) {
    public static final String REMEDY =
            "repeat 'statemesh node join' with --binaries DIR, where DIR comes from 'statemesh host download DIR'";

    private static final Pattern VERSION =
            Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})([-~](?:rc|beta|alpha))?");
    private static final String RUNC = "runc";
    private static final String CONTAINERD = "containerd";

    /** The first fixed release of each minor version, in ascending order. */
    private static final List<String> RUNC_FIXES = List.of("1.2.8", "1.3.3", "1.4.0");

    private static final List<String> CONTAINERD_FIXES = List.of("1.7.33", "2.0.10", "2.1.9", "2.2.5", "2.3.2");

    public RuntimeVersions {
        runc = versionIn(runc);
        containerd = versionIn(containerd);
    }

    /** Asks for the version of each program by its name. */
    public static RuntimeVersions of(UnaryOperator<String> versionOf) {
        return new RuntimeVersions(versionOf.apply(RUNC), versionOf.apply(CONTAINERD));
    }

    public Map<String, String> byProgram() {
        return Map.of(RUNC, runc, CONTAINERD, containerd);
    }

    /** Describes the known escapes, if there are any. An unknown version counts as vulnerable. */
    public Optional<String> problem() {
        return Stream.of(
                        problem(RUNC, runc, RUNC_FIXES, "CVE-2025-31133, CVE-2025-52565, CVE-2025-52881"),
                        problem(CONTAINERD, containerd, CONTAINERD_FIXES, "CVE-2026-53488"))
                .flatMap(Optional::stream)
                .reduce((first, second) -> first + ", and " + second);
    }

    private static Optional<String> problem(String program, String version, List<String> fixes, String advisories) {
        if (version.isEmpty()) {
            return Optional.of("the version of " + program + " is unknown");
        }
        int[] numbers = numbers(version);
        return fixes.stream()
                .filter(fix -> Arrays.compare(numbers(fix), 0, 2, numbers, 0, 2) >= 0)
                .findFirst()
                .filter(fix -> Arrays.compare(numbers, numbers(fix)) < 0)
                .map(fix -> program + " " + version + " has known container escapes (" + advisories + "; fixed in "
                        + fix + ")");
    }

    private static String versionIn(String text) {
        return VERSION.matcher(text)
                .results()
                .findFirst()
                .map(MatchResult::group)
                .orElse("");
    }

    /** The last number puts a prerelease before its release. */
    private static int[] numbers(String version) {
        MatchResult parts = VERSION.matcher(version).results().findFirst().orElseThrow();
        return new int[] {
            Integer.parseInt(parts.group(1)),
            Integer.parseInt(parts.group(2)),
            Integer.parseInt(parts.group(3)),
            parts.group(4) == null ? 1 : 0
        };
    }
}
