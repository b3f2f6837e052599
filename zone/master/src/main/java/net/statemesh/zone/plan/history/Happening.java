// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.history;

import io.fabric8.kubernetes.api.model.Event;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.history.HistoryEntry;
import org.jspecify.annotations.Nullable;

/** Converts an Event to a history entry. */
public final class Happening {
    static final int MAX_MESSAGE_LENGTH = 200;
    /** The reasons of routine container starts, which are omitted. */
    private static final Set<String> ROUTINE = Set.of("Pulling", "Pulled", "Created", "Started");
    /** Timestamps further in the future are ignored. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);

    private static final String NORMAL = "Normal";

    private Happening() {}

    /** Returns empty for a routine Event, or one without a reason or valid time. */
    public static Optional<HistoryEntry> of(Event event, Instant now) {
        String reason = Objects.requireNonNullElse(event.getReason(), "");
        boolean warning = !NORMAL.equals(event.getType());
        if (reason.isEmpty() || (!warning && ROUTINE.contains(reason))) {
            return Optional.empty();
        }
        Instant created = time(event.getMetadata().getCreationTimestamp());
        Instant last = firstValid(now, lastTime(event), created);
        Instant first = firstValid(now, time(event.getFirstTimestamp()), created);
        if (last == null) {
            return Optional.empty();
        }
        return Optional.of(new HistoryEntry(
                (first == null || first.isAfter(last) ? last : first).toString(),
                last.toString(),
                count(event),
                warning,
                reason,
                actor(event),
                event.getInvolvedObject().getName(),
                shortened(Objects.requireNonNullElse(event.getMessage(), "")),
                event.getMetadata().getUid()));
    }

    /** Returns the first argument that is set and not in the future. */
    private static @Nullable Instant firstValid(Instant now, @Nullable Instant... times) {
        for (Instant time : times) {
            if (time != null && !time.isAfter(now.plus(CLOCK_ERROR))) {
                return time;
            }
        }
        return null;
    }

    private static @Nullable Instant lastTime(Event event) {
        Instant last = time(event.getLastTimestamp());
        if (last == null && event.getSeries() != null && event.getSeries().getLastObservedTime() != null) {
            last = time(event.getSeries().getLastObservedTime().getTime());
        }
        return last == null && event.getEventTime() != null
                ? time(event.getEventTime().getTime())
                : last;
    }

    private static @Nullable Instant time(@Nullable String text) {
        try {
            return text == null || text.isEmpty() ? null : Instant.parse(text).truncatedTo(ChronoUnit.SECONDS);
        } catch (DateTimeException e) {
            return null;
        }
    }

    private static int count(Event event) {
        Integer count =
                event.getSeries() == null ? event.getCount() : event.getSeries().getCount();
        return count == null ? 1 : Math.max(1, count);
    }

    private static String actor(Event event) {
        String actor = ObjectMetadata.annotations(event).get(Annotations.ACTOR);
        if (actor != null) {
            return actor;
        }
        String component = event.getSource() == null ? null : event.getSource().getComponent();
        return component == null ? Objects.requireNonNullElse(event.getReportingComponent(), "") : component;
    }

    private static String shortened(String message) {
        return message.length() <= MAX_MESSAGE_LENGTH ? message : message.substring(0, MAX_MESSAGE_LENGTH - 1) + "…";
    }
}
