// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Shares;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.metering.rating.ChargeLine;

/** Collects the charges of one period from projects, and pays exactly that sum to operators and the zone. Pure. */
final class Allocation {
    private final Book book;
    private final ZoneWallet zone;
    private final UnaryOperator<String> payeeOfNodeKey;
    private final Allowances allowances;
    private final Map<String, Long> earnings = new TreeMap<>();
    private final List<Charge> charges = new ArrayList<>();
    private final List<Payment> payments = new ArrayList<>();

    record Charge(String projectUid, ChargeLine line, long paidMicros) {
        /** Returns the paid amount less its share of the fee. */
        long earnedMicros() {
            long claim = Math.max(0, line.chargeMicros());
            return paidMicros - Shares.of(Math.clamp(line.feeMicros(), 0, claim), paidMicros, claim);
        }
    }

    record Payment(String projectUid, Account source, long micros) {}

    record Result(List<Charge> charges, List<Payment> payments) {}

    Allocation(Book book, ZoneWallet zone, UnaryOperator<String> payeeOfNodeKey, Allowances allowances) {
        this.allowances = allowances;
        this.book = book;
        this.zone = zone;
        this.payeeOfNodeKey = payeeOfNodeKey;
    }

    /**
     * What exceeds a project's funds, its monthly limit or its wallet's allowance never becomes a debt: its operators share the shortfall in
     * proportion to their charges.
     *
     * @param unpaidMicros what the project has not paid of its earlier charges for this period, which is not
     *     refunded
     * @param former who pays for the time before the project's present wallet
     */
    void charge(
            BilledProject project, long limitMicros, long unpaidMicros, List<ChargeLine> lines, FormerPayers former) {
        long due = lines.stream().mapToLong(ChargeLine::chargeMicros).reduce(0, Math::addExact);
        long money = collect(project, Math.min(due, limitMicros - project.monthMicros()), former);
        long claims = lines.stream()
                .mapToLong(line -> Math.max(0, line.chargeMicros()))
                .sum();
        for (ChargeLine line : lines) {
            long claim = Math.max(0, line.chargeMicros());
            long paid = Shares.of(claim, money, claims);
            Charge charge = new Charge(project.uid(), line, paid);
            long fee = paid - charge.earnedMicros();
            money -= paid;
            claims -= claim;
            earnings.merge(payeeOfNodeKey.apply(line.nodeKey()), paid - fee, Long::sum);
            earnings.merge(zone.address(), fee, Long::sum);
            charges.add(charge);
        }
        // An operator may have claimed its earnings already, so the zone refunds a negative adjustment.
        book.moveUpTo(
                Kind.AVAILABLE.of(zone.address()), Kind.CREDIT.of(zone.address(), project.uid()), -due - unpaidMicros);
    }

    Result finish() {
        earnings.forEach((wallet, micros) -> book.move(Account.CLEARING, Kind.EARNED.of(wallet), micros));
        return new Result(charges, payments);
    }

    /** The holds of former wallets also pay for the grace period of a project whose present wallet is empty. */
    private long collect(BilledProject project, long due, FormerPayers former) {
        List<Account> sources = new ArrayList<>(book.accounts(Kind.CREDIT, project.uid()));
        long collected = take(project, sources, due);
        for (FormerPayers.Debt debt : former.debts(collected)) {
            List<Account> funds = debt.isHeldOnly()
                    ? List.of(Kind.HELD.of(debt.wallet(), project.uid()))
                    : fundsOf(debt.wallet(), project);
            collected += take(project, funds, Math.min(debt.micros(), due - collected));
            sources.addAll(funds);
        }
        List<Account> present = fundsOf(zone.payerOf(project), project);
        List<Account> holds = book.accounts(Kind.HELD, project.uid());
        collected += take(project, present, due - collected);
        collected += take(project, holds, due - collected);
        sources.addAll(holds);
        sources.addAll(present);
        long unpaid = due - collected;
        sources.reversed().stream()
                .filter(source -> unpaid > 0 && book.balance(source) > 0)
                .findFirst()
                .ifPresent(source -> allowances.refuse(project.uid(), source.wallet(), unpaid));
        return collected;
    }

    private static List<Account> fundsOf(String wallet, BilledProject project) {
        return List.of(Kind.HELD.of(wallet, project.uid()), Kind.AVAILABLE.of(wallet), Kind.WITHDRAWING.of(wallet));
    }

    /** Takes as much of an amount as the sources and their allowances cover, and returns that. */
    private long take(BilledProject project, List<Account> sources, long wanted) {
        long taken = 0;
        for (Account source : sources) {
            long micros = allowances.take(source.wallet(), Math.clamp(wanted - taken, 0, book.balance(source)));
            book.move(source, Account.CLEARING, micros);
            if (micros > 0) {
                payments.add(new Payment(project.uid(), source, micros));
                taken += micros;
            }
        }
        return taken;
    }
}
