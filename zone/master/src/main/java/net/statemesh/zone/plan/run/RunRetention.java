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

/** Chooses the finished runs to delete, together with their output. */
public final class RunRetention {
    /** The limit for each schedule, for release commands, and for manual runs. */
    static final int KEPT_OF_A_KIND = 10;

    /** The user who started a run may still be reading its output. */
    static final Duration KEPT_AT_LEAST = Duration.ofMinutes(5);

    static final Duration KEPT_AT_MOST = Duration.ofDays(7);

    private record Kind(
            String project,
            @Nullable String application,
            @Nullable String cause) {}

    private RunRetention() {}

    /** Never includes the newest run of a schedule or release command, which records that it has run. */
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

    /** Orders by release number or due time if there is one, rather than by the clock. */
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
