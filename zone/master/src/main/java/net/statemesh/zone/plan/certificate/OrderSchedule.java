// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when the next certificate order for one name may start, and which CA receives it.
 *
 * @param failures position in the rotation through the CAs since the last success
 * @param notBefore end of the current backoff
 * @param budgetFullAt when the owner's budget of early retries is full again
 * @param retryAfter the {@code Retry-After} time of each rate-limited CA, by directory URL
 */
public record OrderSchedule(int failures, Instant notBefore, Instant budgetFullAt, Map<String, Instant> retryAfter) {
    public static final OrderSchedule NEW = new OrderSchedule(0, Instant.EPOCH, Instant.EPOCH, Map.of());

    /**
     * All projects share one account, so one owner's retries must stay within Let's Encrypt's limit of five failed
     * validations an hour.
     */
    private static final int BUDGET = 5;

    private static final Duration BUDGET_REFILL = Duration.ofMinutes(12);
    /** Prevents an order loop with a CA whose renewal windows are always in the past. */
    private static final Duration AFTER_ISSUANCE = Duration.ofHours(1);
    /** The longest rate limit period of the public CAs. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofDays(7);

    public OrderSchedule {
        retryAfter = Map.copyOf(retryAfter);
    }

    /** The end of the backoff, or later if every CA is rate-limited until then. */
    public Instant nextAttempt(List<String> directories) {
        return later(
                notBefore,
                Collections.min(directories.stream().map(this::limitedUntil).toList()));
    }

    /** The CA to order from now. Empty before {@link #nextAttempt}. */
    public Optional<String> due(List<String> directories, Instant now) {
        return now.isBefore(nextAttempt(directories))
                ? Optional.empty()
                : Optional.of(at(firstAvailable(directories, now), directories));
    }

    /**
     * The schedule after an order failed.
     *
     * @param directory the result of {@link #due}
     * @param limitedUntil the CA's {@code Retry-After}, if it sent one
     */
    public OrderSchedule failed(
            List<String> directories, String directory, Optional<Instant> limitedUntil, Instant now) {
        Map<String, Instant> limits = new HashMap<>(retryAfter);
        limits.values().removeIf(until -> !until.isAfter(now));
        limitedUntil.ifPresent(
                until -> limits.put(directory, Collections.min(List.of(until, now.plus(MAX_RETRY_AFTER)))));
        int count = directories.size();
        int next = failures + Math.floorMod(directories.indexOf(directory) - failures, count) + 1;
        while (next % count != 0 && limits.containsKey(at(next, directories))) {
            next++;
        }
        Instant fullAt = next % count == 0 ? later(budgetFullAt, now).plus(BUDGET_REFILL) : budgetFullAt;
        return new OrderSchedule(next, now.plus(Renewal.pause(next, count)), fullAt, limits);
    }

    public OrderSchedule issued(Instant now) {
        return new OrderSchedule(0, now.plus(AFTER_ISSUANCE), budgetFullAt, retryAfter);
    }

    /**
     * The administrator changed the ACME settings, so earlier results no longer predict the next one. Rate limits still
     * apply.
     */
    public OrderSchedule reconfigured() {
        return new OrderSchedule(0, Instant.EPOCH, Instant.EPOCH, retryAfter);
    }

    /**
     * The owner asked for a check or changed the DNS records. This shortens the backoff as far as the budget allows.
     */
    public OrderSchedule retryRequested() {
        Instant allowed = budgetFullAt.minus(BUDGET_REFILL.multipliedBy(BUDGET - 1));
        return failures > 0 && allowed.isBefore(notBefore)
                ? new OrderSchedule(failures, later(allowed, Instant.EPOCH), budgetFullAt, retryAfter)
                : this;
    }

    private int firstAvailable(List<String> directories, Instant now) {
        int position = failures;
        while (limitedUntil(at(position, directories)).isAfter(now)) {
            position++;
        }
        return position;
    }

    private Instant limitedUntil(String directory) {
        return retryAfter.getOrDefault(directory, Instant.EPOCH);
    }

    private static String at(int position, List<String> directories) {
        return directories.get(position % directories.size());
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
