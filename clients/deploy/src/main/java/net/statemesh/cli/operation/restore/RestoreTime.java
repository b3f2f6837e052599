// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.DatabaseErrors;

/** Parses the time of a restore, and finds the backups that cover it. Pure. */
final class RestoreTime {
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);
    private static final Pattern AGE = Pattern.compile("(\\d{1,6})([smhd])");
    private static final Map<String, ChronoUnit> UNITS =
            Map.of("s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);
    private static final DateTimeFormatter BACKUP_NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private RestoreTime() {}

    /** Accepts RFC 3339, a {@code timestamptz} as psql prints it, a time that ends with UTC, or an age with its unit. */
    static Instant parse(String text, Instant now) {
        Matcher age = AGE.matcher(text);
        if (age.matches()) {
            return now.minus(Long.parseLong(age.group(1)), Objects.requireNonNull(UNITS.get(age.group(2))))
                    .truncatedTo(ChronoUnit.SECONDS);
        }
        Instant time;
        try {
            time = OffsetDateTime.parse(text.strip().replaceFirst(" UTC$", "Z").replace(' ', 'T'))
                    .toInstant();
        } catch (DateTimeParseException _) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID,
                    "The time is '" + text
                            + "', but must be a time with its offset, such as 2027-01-31T14:05:00Z, or an age such as 10m.");
        }
        if (time.isAfter(now.plus(MAX_CLOCK_SKEW))) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID,
                    "The time is '" + text + "', which is in the future.",
                    "check the offset: it is now " + now.truncatedTo(ChronoUnit.SECONDS));
        }
        return time;
    }

    /** Describes a time that {@link #parse} accepts, in words that do not change while the user reads them. */
    static String describe(String text, Instant time) {
        return AGE.matcher(text).matches() ? text + " ago" : time.toString();
    }

    /** The status lags behind the archive, so a time after the last window is left to the zone. */
    static boolean isCovered(Instant time, List<DatabaseStatus.Window> windows) {
        return windows.isEmpty()
                || windows.stream()
                        .anyMatch(window -> !time.isBefore(Instant.parse(window.from()))
                                && (window.equals(windows.getLast()) || !time.isAfter(Instant.parse(window.to()))));
    }

    /** Returns the last of a volume's backups that began at this time or earlier. Their names begin with the time. */
    static Optional<String> backupAt(Instant time, List<String> names) {
        String limit = BACKUP_NAME.format(time);
        return names.stream()
                .filter(name -> name.replaceFirst("-.*", "").compareTo(limit) <= 0)
                .max(Comparator.naturalOrder());
    }
}
