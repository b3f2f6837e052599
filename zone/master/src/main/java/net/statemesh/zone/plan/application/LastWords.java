// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.application.ReleaseFailure;

/** Extracts the tail of a container's output, which every kubelet reports as the fallback termination message. */
public final class LastWords {
    private static final int KEPT_FRAMES = 3;

    private LastWords() {}

    static List<String> lines(ContainerStateTerminated terminated) {
        return terminated.getMessage() == null ? List.of() : lines(terminated.getMessage());
    }

    /**
     * Returns the last {@value ReleaseFailure#MAX_LOG_LINES} lines, each cut to
     * {@value ReleaseFailure#MAX_LOG_LINE_LENGTH} characters. If there are more, stack traces are shortened first, so
     * that their exceptions stay.
     */
    public static List<String> lines(String output) {
        List<String> all = output.strip().lines().map(LastWords::cut).toList();
        List<String> lines = all.size() > ReleaseFailure.MAX_LOG_LINES ? withShortTraces(all) : all;
        return List.copyOf(lines.subList(Math.max(0, lines.size() - ReleaseFailure.MAX_LOG_LINES), lines.size()));
    }

    /** Keeps both ends of each run of indented lines, because languages differ in the order of their frames. */
    private static List<String> withShortTraces(List<String> lines) {
        List<String> kept = new ArrayList<>();
        int start = 0;
        while (start < lines.size()) {
            int end = start + 1;
            while (end < lines.size() && isIndented(lines.get(end))) {
                end++;
            }
            int omitted = end - start - 1 - 2 * KEPT_FRAMES;
            if (omitted > 1) {
                kept.addAll(lines.subList(start, start + 1 + KEPT_FRAMES));
                kept.add("    … " + omitted + " more lines");
                start = end - KEPT_FRAMES;
            }
            kept.addAll(lines.subList(start, end));
            start = end;
        }
        return kept;
    }

    private static boolean isIndented(String line) {
        return line.startsWith(" ") || line.startsWith("\t");
    }

    private static String cut(String line) {
        return line.length() <= ReleaseFailure.MAX_LOG_LINE_LENGTH
                ? line
                : line.substring(0, ReleaseFailure.MAX_LOG_LINE_LENGTH - 1) + "…";
    }
}
