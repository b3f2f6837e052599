// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import net.statemesh.api.billing.BillingErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin: {@code --month}, {@code --from} and {@code --to}. */
final class TimeRange {
    @Option(
            names = "--month",
            paramLabel = "YYYY-MM",
            description = "Calendar month in UTC (default: the current month).")
    private @Nullable String month;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Include the billing periods that start at or after this UTC date or RFC 3339 time.")
    private @Nullable String from;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "Include the billing periods that start before this UTC date or RFC 3339 time.")
    private @Nullable String to;

    record Bounds(Instant from, Instant to) {
        String query() {
            return "?from=" + from + "&to=" + to;
        }
    }

    Bounds resolve(Instant now) {
        if (month != null) {
            if (from != null || to != null || !month.matches("\\d{4}-(0[1-9]|1[0-2])")) {
                throw BillingErrors.invalid("--month", month, "a month such as 2026-01, without --from and --to");
            }
            return new Bounds(
                    startOf(YearMonth.parse(month)),
                    startOf(YearMonth.parse(month).plusMonths(1)));
        }
        Instant end = to == null ? startOf(monthOf(now).plusMonths(1)) : parse("--to", to);
        Instant start = from == null ? startOf(monthOf(end.minusSeconds(1))) : parse("--from", from);
        if (!start.isBefore(end)) {
            throw BillingErrors.invalid("--from", String.valueOf(from), "a time before " + end);
        }
        return new Bounds(start, end);
    }

    private static Instant parse(String option, String text) {
        try {
            return Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
        } catch (DateTimeException _) {
            throw BillingErrors.invalid(
                    option, text, "a date such as 2026-01-31, or a time such as 2026-01-31T12:00:00Z");
        }
    }

    private static YearMonth monthOf(Instant time) {
        return YearMonth.from(time.atOffset(ZoneOffset.UTC));
    }

    private static Instant startOf(YearMonth month) {
        return month.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
    }
}
