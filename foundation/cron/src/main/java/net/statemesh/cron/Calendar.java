// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cron;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A five-field schedule, stored as bit sets. Clock changes follow Vixie cron: a fixed time is due once that day, at the
 * end of a skipped hour or in the first of a repeated one. Schedules for every hour follow elapsed time.
 *
 * @param eitherDay whether both day fields are restricted, so that either may match
 */
record Calendar(long minutes, long hours, long days, long months, long weekdays, boolean eitherDay) implements Cron {
    private static final int FIELDS = 5;
    private static final int WEEK_DAYS = 7;
    private static final long EVERY_HOUR = (1L << 24) - 1;
    /** The longest gap between leap days. */
    private static final int LONGEST_GAP_DAYS = 8 * 366;

    static Calendar parse(String text) {
        String[] fields = text.split("\\s+", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("it has " + (text.isEmpty() ? 0 : fields.length)
                    + " fields, not five: minute, hour, day of the month, month, day of the week");
        }
        long weekdays = Field.WEEKDAY.values(fields[4]);
        return new Calendar(
                Field.MINUTE.values(fields[0]),
                Field.HOUR.values(fields[1]),
                Field.DAY.values(fields[2]),
                Field.MONTH.values(fields[3]),
                weekdays | weekdays >> WEEK_DAYS,
                isRestricted(fields[2]) && isRestricted(fields[4]));
    }

    private static boolean isRestricted(String field) {
        return Stream.of(field.split(",", -1)).noneMatch(part -> part.matches("[*?](/0*1)?"));
    }

    @Override
    public Optional<Instant> next(Instant after, ZoneId zone) {
        return dueDays(LocalDate.ofInstant(after, zone).minusDays(1), 1)
                .flatMap(day -> times(day, zone).filter(after::isBefore).min(Comparator.naturalOrder()).stream())
                .findFirst();
    }

    @Override
    public Optional<Instant> latest(Instant after, Instant until, ZoneId zone) {
        return dueDays(LocalDate.ofInstant(until, zone).plusDays(1), -1)
                .flatMap(day ->
                        times(day, zone).filter(time -> !time.isAfter(until)).max(Comparator.naturalOrder()).stream())
                .findFirst()
                .filter(after::isBefore);
    }

    private Stream<LocalDate> dueDays(LocalDate first, int direction) {
        return Stream.iterate(first, day -> day.plusDays(direction))
                .limit(LONGEST_GAP_DAYS)
                .filter(this::isDue);
    }

    private boolean isDue(LocalDate day) {
        boolean ofMonth = has(days, day.getDayOfMonth());
        boolean ofWeek = has(weekdays, day.getDayOfWeek().getValue() % WEEK_DAYS);
        return has(months, day.getMonthValue()) && (eitherDay ? ofMonth || ofWeek : ofMonth && ofWeek);
    }

    private Stream<Instant> times(LocalDate day, ZoneId zone) {
        return values(hours)
                .flatMap(hour -> values(minutes).map(minute -> day.atTime(hour, minute)))
                .flatMap(time -> instants(time, zone));
    }

    private Stream<Instant> instants(LocalDateTime time, ZoneId zone) {
        if (hours == EVERY_HOUR) {
            return zone.getRules().getValidOffsets(time).stream().map(time::toInstant);
        }
        ZoneOffsetTransition change = zone.getRules().getTransition(time);
        return Stream.of(
                change != null && change.isGap()
                        ? change.getInstant()
                        : time.atZone(zone).toInstant());
    }

    private static Stream<Integer> values(long bits) {
        return IntStream.range(0, Long.SIZE).filter(value -> has(bits, value)).boxed();
    }

    private static boolean has(long bits, int value) {
        return (bits >> value & 1) != 0;
    }
}
