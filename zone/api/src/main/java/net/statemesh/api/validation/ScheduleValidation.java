// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.application.Schedule;
import net.statemesh.cron.Cron;

/** Validates the schedules of an application. */
record ScheduleValidation(Violations violations) {
    /** A scheduled run is named after the minute in which it is due, so runs must be at least a minute apart. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMinutes(1);

    void check(List<Schedule> schedules) {
        Violations.Unique names = violations.new Unique("a name that no other schedule has");
        for (int i = 0; i < schedules.size(); i++) {
            Schedule schedule = schedules.get(i);
            String field = "spec.schedules[" + i + "]";
            names.check(field + ".name", schedule.name());
            times(field + ".cron", schedule.cron());
            violations.require(
                    Cron.timeZone(schedule.timeZone()).isPresent(),
                    field + ".timeZone",
                    schedule.timeZone(),
                    "the name of a time zone, like UTC or Europe/Berlin");
        }
    }

    private void times(String field, String text) {
        try {
            Cron cron = Cron.parse(text);
            Optional<Instant> first = cron.next(Instant.EPOCH, ZoneOffset.UTC);
            violations.require(first.isPresent(), field, text, "a day that exists");
            violations.require(
                    first.stream().noneMatch(Instant.EPOCH.plus(SHORTEST_PAUSE)::isAfter),
                    field,
                    text,
                    "once a minute at most");
        } catch (IllegalArgumentException e) {
            violations.add(field, text, "a schedule like '30 3 * * 1-5', but " + e.getMessage());
        }
    }
}
