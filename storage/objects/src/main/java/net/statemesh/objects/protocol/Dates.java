// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import io.netty.handler.codec.DateFormatter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The date formats of S3. All times are milliseconds since the epoch. */
public final class Dates {
    public static final long DAY_MILLIS = 86_400_000;

    private static final DateTimeFormatter ISO = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter COMPACT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private record Parsed(String text, long millis) {}

    /** The requests of one second have the same time, so a busy server rarely needs to parse it. */
    private static volatile @Nullable Parsed lastCompact;

    private Dates() {}

    public static String iso(long millis) {
        return ISO.format(Instant.ofEpochMilli(millis));
    }

    public static long parseIso(String field, String text) {
        try {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw S3Error.INVALID_ARGUMENT.with(
                    field + " is '" + text + "', but must be a time such as 2030-01-31T00:00:00Z.");
        }
    }

    public static String http(long millis) {
        return DateFormatter.format(Date.from(Instant.ofEpochMilli(millis)));
    }

    /** Returns null for a missing or invalid date, which RFC 9110 says to ignore. */
    public static @Nullable Long parseHttp(@Nullable String text) {
        Date date = text == null ? null : DateFormatter.parseHttpDate(text);
        return date == null ? null : date.toInstant().toEpochMilli();
    }

    /** The form of Signature Version 4, such as 20300131T000000Z. */
    public static String compact(long millis) {
        return COMPACT.format(Instant.ofEpochMilli(millis));
    }

    public static @Nullable Long parseCompact(String text) {
        Parsed last = lastCompact;
        if (last != null && last.text.equals(text)) {
            return last.millis;
        }
        try {
            long millis = COMPACT.parse(text, Instant::from).toEpochMilli();
            lastCompact = new Parsed(text, millis);
            return millis;
        } catch (DateTimeException | ArithmeticException e) {
            return null;
        }
    }
}
