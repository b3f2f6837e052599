// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Shares;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.settle.PoolLedger;
import net.statemesh.postgres.Sql;

/**
 * Continues from the totals on the chain after the pot's owner has revoked the roots of a stolen settler key. Customers get back what the thief
 * has charged as far as it is still in the pool. If the thief has also taken operators' earnings, the zone's wallet owes them.
 */
record TheftRecovery(Ledger ledger, ZoneWallet zone, Address settler) {
    /** What the thief has taken is booked as the earnings of the zero address, which cannot claim. The sums of a root then still agree. */
    private static final Account STOLEN = Kind.EARNED.of(Address.ZERO.toString());

    /** Returns whether the roots have been revoked since the last recovery. It throws in a process that still has the stolen key. */
    boolean isDue(PoolContract pool) {
        if (pool.generation() <= ledger.read(TheftRecovery::generation)) {
            return false;
        }
        Address current = pool.payments().state().settler();
        if (!current.equals(settler)) {
            throw new StateMeshException(
                    BillingErrors.LEDGER_DIVERGED,
                    "The pot's owner has replaced the settler " + settler + " with " + current + ".",
                    "repeat 'statemesh zone create' with --billing-pot and the new --settler-key");
        }
        return true;
    }

    static long generation(Sql sql) {
        return sql.number("select pot_generation from ledger");
    }

    /** The ledger must have followed the chain. */
    void catchUpWith(PoolContract pool) {
        long generation = pool.generation();
        // All amounts are read from one block, because claims and deposits go on.
        PaymentsContract payments = pool.payments();
        PoolContract frozen = new PoolContract(new PaymentsContract(
                payments.chain().atBlock(payments.chain().block().number()), payments.pot()));
        ledger.write(sql -> {
            Postings postings = new Postings(sql);
            Book book = postings.all();
            List<PoolLedger.Totals> totals = PoolEscrow.totals(sql, book);
            recover(
                    sql,
                    book,
                    totals,
                    frozen.funds(totals.stream().map(PoolLedger.Totals::wallet).toList()),
                    frozen.poolMicros());
            postings.post("theft/" + UUID.randomUUID(), "the totals after revocation " + generation, book);
            sql.update("update ledger set pot_generation = ?, recovered_at = closed_until", generation);
        });
    }

    private void recover(
            Sql sql,
            Book book,
            List<PoolLedger.Totals> totals,
            Map<Address, PoolContract.Funds> chain,
            long poolMicros) {
        PotWallets wallets = new PotWallets(sql);
        Map<String, Long> losses = new TreeMap<>();
        long surplus = poolMicros;
        for (PoolLedger.Totals each : totals) {
            PoolContract.Funds funds = Objects.requireNonNull(chain.get(each.wallet()));
            // A refund that the thief has made is charged back, so that it is not mistaken for a prepayment.
            long falseRefund = Math.max(0, funds.refundedMicros() - each.refundedMicros());
            if (falseRefund > 0) {
                wallets.addRefund(each.wallet().toString(), falseRefund);
                pay(sql, each.wallet().toString(), falseRefund);
            }
            long overcharge = funds.chargedMicros() - each.spentMicros() - falseRefund;
            if (overcharge > 0) {
                losses.put(each.wallet().toString(), overcharge);
            }
            // What the zone's wallet owes from an earlier recovery must not be booked again.
            long collectable =
                    each.wallet().toString().equals(zone.address()) ? Long.MAX_VALUE : funds.allowanceMicros();
            surplus += Math.clamp(-overcharge, 0, collectable)
                    - Math.max(0, each.refundedMicros() - funds.refundedMicros())
                    - (each.wallet().equals(Address.ZERO)
                            ? 0
                            : Math.max(0, each.earnedMicros() - funds.claimedMicros()));
        }
        long lost = losses.values().stream().mapToLong(Long::longValue).sum();
        long returnable = Math.clamp(surplus, 0, lost);
        for (Map.Entry<String, Long> loss : losses.entrySet()) {
            long refund = Shares.of(returnable, loss.getValue(), lost);
            returnable -= refund;
            lost -= loss.getValue();
            book.takeOrOwe(loss.getKey(), STOLEN, loss.getValue() - refund);
            wallets.addRefund(loss.getKey(), refund);
            pay(sql, loss.getKey(), loss.getValue());
        }
        if (surplus < 0) {
            book.takeOrOwe(zone.address(), STOLEN, -surplus);
            pay(sql, zone.address(), -surplus);
        }
    }

    /** The payment belongs to no project, and to the next period's root. */
    private static void pay(Sql sql, String wallet, long micros) {
        sql.update(
                "insert into payment select escrow, ?, '', closed_until, closed_until + 1, false, ? from ledger",
                wallet,
                micros);
    }
}
