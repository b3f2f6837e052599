// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.cli.text.Nearest;
import net.statemesh.cli.yaml.ExpansionLimit;

/**
 * Collects findings up to a limit, so that the user sees them together. {@code stop} and {@code refuse} block the
 * deploy but return normally, so the caller continues with a placeholder. A {@code note} only warns. It is not
 * thread-safe.
 */
final class Findings {
    private static final int MAX_FINDINGS = 1000;

    private final Set<Finding> found = new LinkedHashSet<>();
    private final ExpansionLimit limit;
    private boolean stopped;

    /** Creates a collector that allows {@code maxChars} characters to be {@linkplain #count counted}. */
    Findings(long maxChars) {
        limit = new ExpansionLimit(maxChars);
    }

    /**
     * Counts characters produced by parsing. Past the limit it throws, because further findings would take more memory.
     */
    void count(Place at, long chars) {
        limit.count(chars, at.file());
    }

    /** Counts one more use of a value, including its children. */
    void count(Value value) {
        count(value.place(), value.text().length());
        value.items().forEach(this::count);
        value.fields().forEach((name, field) -> {
            count(value.place(), name.length());
            count(field);
        });
    }

    void stop(Value at, String why, String next) {
        stop(at.place(), why, next);
    }

    void stop(Place at, String why, String next) {
        if (found.size() < MAX_FINDINGS || !stopped) {
            found.add(new Finding(true, at, why, next));
        }
        stopped = true;
    }

    void note(Value at, String why, String next) {
        note(at.place(), why, next);
    }

    void note(Place at, String why, String next) {
        if (found.size() < MAX_FINDINGS) {
            found.add(new Finding(false, at, why, next));
        }
    }

    void refuse(Value value, String accepted) {
        stop(value, "it is " + value.shown(), "the accepted value is " + accepted);
    }

    void unknown(Value at, String kind, String name, Collection<String> known) {
        stop(
                at,
                "there is no " + kind + " '" + name + "'",
                Nearest.didYouMean(name, known).stream().findFirst().orElse("declare it under '" + kind + "s'"));
    }

    boolean stopped() {
        return stopped;
    }

    /** Returns the findings sorted by file and line. */
    List<Finding> list() {
        return found.stream()
                .sorted(Comparator.comparing(
                                (Finding finding) -> finding.place().file())
                        .thenComparingInt(finding -> finding.place().line()))
                .toList();
    }
}
