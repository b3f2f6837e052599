// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.price.Holdback;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Deductions.Deduction;
import net.statemesh.billing.ledger.Deductions.Reason;
import net.statemesh.billing.ledger.HeldPayment;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodFindings.Tenancy;

/**
 * Returns held payments to those who made them. A project never gets what another has paid, so an operator gains nothing as
 * its own customer. This class does no I/O.
 */
final class Returns {
    private final Book book;
    private final ZoneWallet zone;
    private final Map<String, Long> refundable;
    private final Map<Tenancy, Long> downtime;
    private final Map<String, Long> refunds = new HashMap<>();
    private final List<Deduction> deductions = new ArrayList<>();

    /** @param refundable what each wallet has paid into the current pot, beyond which the contract refunds nothing */
    Returns(Book book, ZoneWallet zone, Map<String, Long> refundable, Map<Tenancy, Long> downtime) {
        this.book = book;
        this.zone = zone;
        this.refundable = refundable;
        this.downtime = new HashMap<>(downtime);
    }

    /** Returns the part of a payment that its operator keeps. */
    HeldPayment apply(HeldPayment held, Holdback node, long periodEnd) {
        if (node.fateOf(held.period(), held.due(), periodEnd) == Holdback.Fate.FORFEITED) {
            long rest = held.micros() - refund(held, held.micros(), Reason.CHALLENGES);
            if (!held.operator().equals(zone.address())) {
                book.move(Kind.EARNED.of(held.operator()), Kind.EARNED.of(zone.address()), rest);
            }
            deductions.add(new Deduction(held.operator(), held.node(), "", Reason.CHALLENGES, rest));
            return held.withMicros(0);
        }
        Tenancy tenancy = new Tenancy(held.nodeKey(), held.project());
        long credited = refund(held, Math.min(held.micros(), downtime.getOrDefault(tenancy, 0L)), Reason.DOWNTIME);
        downtime.merge(tenancy, -credited, Long::sum);
        return held.withMicros(held.micros() - credited);
    }

    /** Returns the sums by wallet. */
    Map<String, Long> refunds() {
        return refunds;
    }

    List<Deduction> deductions() {
        return deductions;
    }

    private long refund(HeldPayment held, long wanted, Reason reason) {
        String payer = held.payer();
        long micros = Math.clamp(refundable.getOrDefault(payer, 0L) - refunds.getOrDefault(payer, 0L), 0, wanted);
        if (micros > 0) {
            book.move(Kind.EARNED.of(held.operator()), held.returnsTo(), micros);
            book.repayDebt(payer);
            refunds.merge(payer, micros, Long::sum);
            deductions.add(new Deduction(held.operator(), held.node(), held.project(), reason, micros));
        }
        return micros;
    }
}
