// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and formats the index sets of a Job's status, such as {@code 1,3-5,7}. */
final class Indexes {
    private static final Pattern INTERVAL = Pattern.compile("([0-9]{1,9})(?:-([0-9]{1,9}))?");

    private Indexes() {}

    /** Returns the indexes below the bound, and skips malformed parts. */
    static BitSet parse(@Nullable String text, int bound) {
        BitSet indexes = new BitSet();
        for (String part : Objects.requireNonNullElse(text, "").split(",", -1)) {
            Matcher interval = INTERVAL.matcher(part);
            if (interval.matches()) {
                int first = Integer.parseInt(interval.group(1));
                int end = Math.min(
                        bound, Integer.parseInt(Objects.requireNonNullElse(interval.group(2), interval.group(1))) + 1);
                if (first < end) {
                    indexes.set(first, end);
                }
            }
        }
        return indexes;
    }

    static String text(BitSet indexes) {
        List<String> parts = new ArrayList<>();
        int first = indexes.nextSetBit(0);
        while (first >= 0) {
            int last = indexes.nextClearBit(first) - 1;
            parts.add(last == first ? Integer.toString(first) : first + (last == first + 1 ? "," : "-") + last);
            first = indexes.nextSetBit(last + 1);
        }
        return String.join(",", parts);
    }
}
