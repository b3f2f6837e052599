// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.time.Duration;
import java.util.List;
import net.statemesh.billing.ledger.Account.Kind;

/**
 * Reserves money for the open period and the next one. Within a period a hold only grows, because a workload that has
 * ended is still to be charged. Pure.
 */
public record Holds(Book book, ZoneWallet zone) {
    private static final int PERIODS = 2;

    public static long requiredMicros(long hourlyMicros, int periodSeconds) {
        return Math.ceilDiv(
                Math.multiplyExact(hourlyMicros, (long) PERIODS * periodSeconds),
                Duration.ofHours(1).toSeconds());
    }

    /** Returns the highest hourly cost whose {@link #requiredMicros} an amount covers. */
    public static long hourlyMicrosFor(long micros, int periodSeconds) {
        long hour = Duration.ofHours(1).toSeconds();
        return Math.min(micros, Long.MAX_VALUE / hour) * hour / ((long) PERIODS * periodSeconds);
    }

    /** Returns the project's credit and hold, plus the available balance of its wallet. */
    public long funds(BilledProject project) {
        return reserved(project) + book.balance(Kind.AVAILABLE.of(zone.payerOf(project)));
    }

    /** Raises the hold until it covers an amount together with the credit, as far as the wallet allows. */
    public void raise(BilledProject project, long micros) {
        book.moveUpTo(Kind.AVAILABLE.of(zone.payerOf(project)), hold(project), micros - reserved(project));
    }

    /**
     * After a period was charged, returns what is no longer needed to the wallets, and holds the next period.
     *
     * @param uncharged the project's links that ended after {@code closedUntil}, whose holds stay
     */
    public void renew(BilledProject project, long closedUntil, int periodSeconds, List<FormerLinks.Link> uncharged) {
        boolean isGone = project.deleted() != 0 && project.deleted() <= closedUntil;
        if (isGone) {
            book.accounts(Kind.CREDIT, project.uid()).forEach(credit -> release(credit, Long.MAX_VALUE));
        }
        long required = isGone ? 0 : requiredMicros(project.hourlyMicros(), periodSeconds);
        for (Account hold : book.accounts(Kind.HELD, project.uid())) {
            if (uncharged.stream()
                    .noneMatch(link -> zone.payerOf(project, link.wallet()).equals(hold.wallet()))) {
                release(hold, hold.equals(hold(project)) ? reserved(project) - required : Long.MAX_VALUE);
            }
        }
        raise(project, required);
    }

    private void release(Account account, long micros) {
        book.moveUpTo(account, Kind.AVAILABLE.of(account.wallet()), micros);
    }

    private long reserved(BilledProject project) {
        return book.sum(Kind.CREDIT, project.uid()) + book.balance(hold(project));
    }

    private Account hold(BilledProject project) {
        return Kind.HELD.of(zone.payerOf(project), project.uid());
    }
}
