// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunSpec;
import org.jspecify.annotations.Nullable;

/** Which runs that are over go, and their output with them. */
public final class RunRetention {
    /** Of each schedule, of an application's release commands, and of what was started by hand. */
    static final int KEPT_OF_A_KIND = 10;

    /** Whoever started it may still be reading. */
    static final Duration KEPT_AT_LEAST = Duration.ofMinutes(5);

    static final Duration KEPT_AT_MOST = Duration.ofDays(7);

    private record Kind(
            String project,
            @Nullable String application,
            @Nullable String cause) {}

    private RunRetention() {}

    /** Never the newest one of a schedule or of the release command: it says that this was done. */
    public static List<Run> surplus(Collection<Run> runs, Instant now) {
        List<Run> surplus = new ArrayList<>();
        runs.stream()
                .filter(run -> run.state().phase().isOver())
                .sorted(Comparator.comparingLong(RunRetention::rank).reversed())
                .collect(Collectors.groupingBy(run -> new Kind(
                        run.getMetadata().getNamespace(),
                        run.getSpec().application(),
                        run.getSpec().cause())))
                .forEach((kind, newestFirst) -> {
                    for (int i = kind.cause() == null ? 0 : 1; i < newestFirst.size(); i++) {
                        Duration kept = i < KEPT_OF_A_KIND ? KEPT_AT_MOST : KEPT_AT_LEAST;
                        if (endedAt(newestFirst.get(i)).plus(kept).isBefore(now)) {
                            surplus.add(newestFirst.get(i));
                        }
                    }
                });
        return surplus;
    }

    /** Not by the clock, where something else gives an order. */
    private static long rank(Run run) {
        RunSpec spec = run.getSpec();
        Long order = RunSpec.RELEASE.equals(spec.cause()) ? spec.release() : spec.dueEpochSecond();
        return order == null ? endedAt(run).getEpochSecond() : order;
    }

    private static Instant endedAt(Run run) {
        return Instant.parse(Objects.requireNonNullElse(
                run.state().since(), run.getMetadata().getCreationTimestamp()));
    }
}
