// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres.plan;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.databases.declaration.Status;
import org.jspecify.annotations.Nullable;

/** Decides how to restore a time, before anything is downloaded. */
public sealed interface RestorePlan {
    /** How long after a time a running source may need to archive it. */
    long MAX_WAIT_MILLIS = 90_000;

    /**
     * Restores a backup and replays WAL.
     *
     * @param targetMillis the recovery fails unless it finds a commit after this time
     * @param toEnd whether it continues from there to the end of the archive
     * @param stateMillis until when the source's data stayed as it was at the target
     */
    record Replay(BaseBackup backup, Coverage.Span span, long targetMillis, boolean toEnd, long stateMillis)
            implements RestorePlan {}

    record Wait() implements RestorePlan {}

    record Refuse(String message) implements RestorePlan {}

    /** A null time stands for the latest state. */
    static RestorePlan of(Coverage coverage, List<BaseBackup> backups, @Nullable Long timeMillis, long nowMillis) {
        long end = coverage.spans().stream()
                .mapToLong(Coverage.Span::toMillis)
                .max()
                .orElse(0);
        long time = timeMillis == null ? end : timeMillis;
        for (Coverage.Span span : coverage.spans()) {
            List<BaseBackup> bases = span.bases(backups, time);
            boolean hidesGap = timeMillis == null && !span.equals(coverage.current());
            if (time <= span.toMillis() && !bases.isEmpty() && !hidesGap) {
                return new Replay(bases.getLast(), span, Math.min(time, span.markMillis()), timeMillis == null, time);
            }
        }
        boolean awaitsMark = backups.stream()
                .anyMatch(backup -> backup.usableMillis() > coverage.current().markMillis()
                        && (timeMillis == null || backup.usableMillis() <= time)
                        && coverage.current().beganBefore(backup)
                        && nowMillis - backup.usableMillis() < MAX_WAIT_MILLIS);
        if (awaitsMark || (!backups.isEmpty() && time > end && Math.abs(nowMillis - time) < MAX_WAIT_MILLIS)) {
            return new Wait();
        }
        return refusal(coverage.ranges(backups), timeMillis);
    }

    private static Refuse refusal(List<Status.Range> ranges, @Nullable Long timeMillis) {
        if (ranges.isEmpty()) {
            return new Refuse(
                    "The folder has no complete backup. Check the bucket's URL, or wait for the source's first backup.");
        }
        return new Refuse("The backups do not cover "
                + (timeMillis == null ? "the latest changes" : Instant.ofEpochMilli(timeMillis))
                + ". Choose a time "
                + ranges.reversed().stream()
                        .map(range -> "from " + Instant.ofEpochMilli(range.fromMillis()) + " to "
                                + Instant.ofEpochMilli(range.toMillis()))
                        .collect(Collectors.joining(", or "))
                + ".");
    }
}
