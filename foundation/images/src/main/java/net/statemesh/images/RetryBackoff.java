// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.net.http.HttpResponse;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import net.statemesh.daemon.Backoff;

/**
 * Computes the exponential delays between the retries of one request, honoring Retry-After up to a total of 90 seconds.
 */
final class RetryBackoff {
    static final long MAX_MILLIS = 90_000;

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));
    private static final int TOO_MANY_REQUESTS = 429;
    private static final String RETRY_AFTER = "Retry-After";

    private int failures;
    private long waitedMillis;

    /** Returns whether the response asks for a later retry (RFC 6585, 4; RFC 9110, 10.2.3). */
    static boolean asks(HttpResponse<?> response) {
        return response.statusCode() == TOO_MANY_REQUESTS
                || response.headers().firstValue(RETRY_AFTER).isPresent();
    }

    long next() {
        long pauseMillis = BACKOFF.after(++failures).toMillis();
        waitedMillis += pauseMillis;
        return pauseMillis;
    }

    /** Returns the delay in milliseconds after this response, or -1 if the total would exceed the limit. */
    long until(HttpResponse<?> response) {
        long ownMillis = next();
        long pauseMillis = Math.max(ownMillis, asked(response).toMillis());
        waitedMillis += pauseMillis - ownMillis;
        return waitedMillis > MAX_MILLIS ? -1 : pauseMillis;
    }

    private static Duration asked(HttpResponse<?> response) {
        Optional<String> after = response.headers().firstValue(RETRY_AFTER).map(String::strip);
        try {
            return after.map(text -> text.matches("\\d{1,9}")
                            ? Duration.ofSeconds(Long.parseLong(text))
                            : Duration.between(
                                    date(response.headers().firstValue("Date").orElse("")), date(text)))
                    .orElse(Duration.ZERO);
        } catch (DateTimeException e) {
            return Duration.ZERO; // ignore a malformed header
        }
    }

    /** Retry-After dates are compared with the server's Date header, not the local clock. */
    private static ZonedDateTime date(String text) {
        return ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME);
    }
}
