// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres.plan;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.databases.declaration.Status;

/**
 * The periods whose WAL is completely archived, oldest first. There is a gap between any two spans.
 *
 * <p>PostgreSQL reaches a target time only if the WAL has a later commit. The agent therefore commits an empty
 * transaction, called a mark, after other commits.
 */
public record Coverage(List<Span> spans) {
    public static final int MAX_SPANS = 200;
    public static final Coverage NONE = new Coverage(List.of(new Span(0, 0, 0)));

    public Coverage {
        spans = List.copyOf(spans);
        if (spans.isEmpty()) {
            throw new IllegalArgumentException("spans must not be empty.");
        }
    }

    /**
     * A period without a gap.
     *
     * @param markMillis a time just before the last archived mark, or 0
     * @param toMillis nothing was committed between the mark and this time
     */
    public record Span(long fromMillis, long markMillis, long toMillis) {
        public boolean beganBefore(BaseBackup backup) {
            return backup.summary().startedMillis() >= fromMillis / 1000 * 1000;
        }

        /** Returns the backups from which a recovery can reach a time in this span. */
        List<BaseBackup> bases(List<BaseBackup> backups, long timeMillis) {
            return backups.stream()
                    .filter(backup -> beganBefore(backup) && backup.usableMillis() <= Math.min(timeMillis, markMillis))
                    .toList();
        }
    }

    public long lastMarkMillis() {
        return spans.stream().mapToLong(Span::markMillis).max().orElse(0);
    }

    public Span current() {
        return spans.getLast();
    }

    /** Starts a new span, and forgets those in which nothing was archived. */
    public Coverage withGap(long nowMillis) {
        // The start identifies a span, and must advance even if this node's clock is behind that of the previous one.
        long from =
                Math.max(nowMillis, Math.max(current().fromMillis(), current().toMillis()) + 1);
        List<Span> all = Stream.concat(
                        spans.stream().filter(span -> span.markMillis() > 0), Stream.of(new Span(from, 0, 0)))
                .toList();
        return new Coverage(all.subList(Math.max(0, all.size() - MAX_SPANS), all.size()));
    }

    /** Replaces the current span, unless a gap has ended the given one. */
    public Coverage with(Span span) {
        if (span.fromMillis() != current().fromMillis()) {
            return this;
        }
        return new Coverage(Stream.concat(spans.stream().limit(spans.size() - 1L), Stream.of(span))
                .toList());
    }

    /** Returns the spans that have ended, and that no backup reaches any longer. */
    public List<Span> expired(List<BaseBackup> backups) {
        return spans.subList(0, spans.size() - 1).stream()
                .filter(span -> span.bases(backups, span.toMillis()).isEmpty())
                .toList();
    }

    public List<Status.Range> ranges(List<BaseBackup> backups) {
        return spans.stream()
                .flatMap(span -> span.bases(backups, span.toMillis()).stream()
                        .limit(1)
                        .map(first -> new Status.Range(first.usableMillis(), span.toMillis())))
                .toList();
    }
}
