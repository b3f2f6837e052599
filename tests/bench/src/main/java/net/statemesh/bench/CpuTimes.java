// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The clock ticks of all CPUs. Steal time is the time in which the hypervisor ran another machine, and counts as busy. */
record CpuTimes(long total, long idle, long steal) {
    /** The guest times follow these eight columns, and are already part of the first two. */
    private static final Pattern ALL_CPUS = Pattern.compile("cpu((?: +\\d{1,18}){8})\\b");

    private static final int IDLE = 3;
    private static final int IOWAIT = 4;
    private static final int STEAL = 7;

    /** Parses the content of {@code /proc/stat}. The result is empty if the content is malformed. */
    static Optional<CpuTimes> parse(String stat) {
        Matcher line = ALL_CPUS.matcher(stat);
        if (!line.lookingAt()) {
            return Optional.empty();
        }
        long[] ticks = Arrays.stream(line.group(1).strip().split(" +", -1))
                .mapToLong(Long::parseLong)
                .toArray();
        return Optional.of(new CpuTimes(Arrays.stream(ticks).sum(), ticks[IDLE] + ticks[IOWAIT], ticks[STEAL]));
    }

    /** Returns the ticks between two readings of {@code /proc/stat}, provided that both are valid and the counters advanced. */
    static Optional<CpuTimes> between(String earlier, String later) {
        return parse(earlier)
                .flatMap(from -> parse(later)
                        .map(to -> new CpuTimes(to.total - from.total, to.idle - from.idle, to.steal - from.steal)))
                .filter(ticks -> ticks.total > 0 && ticks.idle >= 0 && ticks.steal >= 0 && ticks.idle <= ticks.total);
    }

    double busyPercent() {
        return 100.0 * (total - idle) / total;
    }

    double stealPercent() {
        return 100.0 * steal / total;
    }
}
