// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cron;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;

/** A schedule as Kubernetes reads it: five fields, a word like {@code @daily}, or {@code @every 1h30m}. */
public sealed interface Cron permits Calendar, Interval {
    /** An IllegalArgumentException says what is wrong and what is accepted. */
    static Cron parse(String text) {
        String schedule = text.strip();
        if (schedule.startsWith(Interval.WORD)) {
            return Interval.parse(schedule.substring(Interval.WORD.length()).strip());
        }
        if (!schedule.startsWith("@")) {
            return Calendar.parse(schedule);
        }
        String fields = Map.of(
                        "@yearly", "0 0 1 1 *",
                        "@annually", "0 0 1 1 *",
                        "@monthly", "0 0 1 * *",
                        "@weekly", "0 0 * * 0",
                        "@daily", "0 0 * * *",
                        "@midnight", "0 0 * * *",
                        "@hourly", "0 * * * *")
                .get(schedule);
        if (fields == null) {
            throw new IllegalArgumentException(
                    "'" + schedule + "' is none of @hourly, @daily, @weekly, @monthly, @yearly and @every 1h30m");
        }
        return Calendar.parse(fields);
    }

    /** The time zone of this name in IANA's database; empty when there is none. */
    static Optional<ZoneId> timeZone(String name) {
        try {
            return Optional.of(ZoneId.of(name))
                    .filter(_ -> ZoneId.getAvailableZoneIds().contains(name));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** The first time later than {@code after}; empty when it never comes, like 30 February. */
    Optional<Instant> next(Instant after, ZoneId zone);

    /** The last time later than {@code after} and not later than {@code until}, however many lie between. */
    Optional<Instant> latest(Instant after, Instant until, ZoneId zone);
}
