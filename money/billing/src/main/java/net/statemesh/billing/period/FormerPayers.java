// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a project's earlier payers owe for one period. Pure.
 *
 * @param terms the times for which they pay, oldest first
 * @param creditedMicros what credits have already paid for the period
 * @param paidMicros what each wallet has already paid for the period, which is not zero before an adjustment
 */
record FormerPayers(List<Term> terms, long creditedMicros, Map<String, Long> paidMicros) {
    static final FormerPayers NONE = new FormerPayers(List.of(), 0, Map.of());

    /** @param usedMicros the project's charges from the start of the period to the end of this payer's time */
    record Term(String wallet, boolean isHeldOnly, long usedMicros) {}

    record Debt(String wallet, boolean isHeldOnly, long micros) {}

    /** Credits are spent first, so they pay for the earliest time. */
    List<Debt> debts(long newCreditMicros) {
        Map<String, Long> paid = new HashMap<>(paidMicros);
        List<Debt> debts = new ArrayList<>();
        long covered = creditedMicros + newCreditMicros;
        for (Term term : terms) {
            long used = Math.max(0, term.usedMicros() - covered);
            long settled = Math.clamp(paid.getOrDefault(term.wallet(), 0L), 0, used);
            covered += used;
            paid.merge(term.wallet(), -settled, Long::sum);
            debts.add(new Debt(term.wallet(), term.isHeldOnly(), used - settled));
        }
        return debts;
    }
}
