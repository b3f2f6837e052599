// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.FormerTotals.Part;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.contract.PaymentEvent;
import net.statemesh.payments.settle.MoveLedger;
import net.statemesh.payments.settle.SettlementLedger;
import net.statemesh.payments.settle.WalletTotals;
import net.statemesh.postgres.Sql;

/** The ledger as the settler of a zone's former pot sees it, and the moves out of that pot. */
record FormerEscrow(Ledger ledger, EscrowLedger shared, InstantSource clock) implements SettlementLedger, MoveLedger {
    /** Makes a second-version pot the current one. Everything that the ledger has so far belongs to the former pot. */
    static void migrate(Sql sql, String escrow) {
        Book book = new Postings(sql).all();
        FormerTotals former = new FormerTotals(sql);
        book.spent()
                .forEach((wallet, spent) -> former.add(
                        wallet,
                        new Part(
                                -book.balance(Kind.DEPOSITS.of(wallet)),
                                spent,
                                book.balance(Kind.EARNED.of(wallet)),
                                book.balance(Kind.WITHDRAWN.of(wallet)))));
        sql.update("""
                update ledger set former_escrow = escrow, former_block = followed_block, escrow = ?, followed_block = 0, pot_version = 2
                """, escrow);
    }

    @Override
    public long followedBlock() {
        return ledger.read(sql -> sql.number("select former_block from ledger"));
    }

    @Override
    public void apply(List<PaymentEvent> events, long throughBlock) {
        ledger.write(sql -> {
            for (PaymentEvent event : events) {
                // A pot that the zone has abandoned still accepts deposits, which only its exit returns.
                if (EscrowLedger.isNew(sql, event) && !Ledger.Position.in(sql).escrowClosed()) {
                    apply(sql, event);
                }
            }
            sql.update("update ledger set former_block = greatest(former_block, ?)", throughBlock);
        });
    }

    private void apply(Sql sql, PaymentEvent event) {
        switch (event) {
            case PaymentEvent.Closed(String id) -> close(sql, EscrowLedger.postingOf(id));
            case PaymentEvent.Deposited(var _, Address wallet, long micros) -> {
                new FormerTotals(sql).add(wallet.toString(), new Part(micros, 0, 0, 0));
                shared.apply(sql, event);
            }
            case PaymentEvent.WithdrawalRequested _ -> shared.apply(sql, event);
        }
    }

    /** The wallets get their balances from the contract, as if they had withdrawn them. */
    static void close(Sql sql, String posting) {
        Postings postings = new Postings(sql);
        FormerTotals former = new FormerTotals(sql);
        Book book = postings.all();
        former.all().forEach((wallet, part) -> {
            book.takeOrOwe(wallet, Kind.WITHDRAWN.of(wallet), part.balance());
            former.add(wallet, new Part(0, 0, 0, part.balance()));
        });
        postings.post(posting, "the former escrow was closed", book);
        sql.update("delete from withdrawal; update ledger set escrow_closed = true");
    }

    @Override
    public long closedUntil() {
        return ledger.position().escrowClosed() ? 0 : shared.closedUntil();
    }

    @Override
    public List<WalletTotals> totals() {
        return ledger.read(sql -> new FormerTotals(sql).all()).entrySet().stream()
                .map(each -> new WalletTotals(
                        Address.ofHex(each.getKey()),
                        each.getValue().spent(),
                        each.getValue().earned(),
                        each.getValue().withdrawn()))
                .toList();
    }

    @Override
    public void saveLeaves(String root, String json) {
        shared.saveLeaves(root, json);
    }

    @Override
    public Optional<String> leaves(String root) {
        return shared.leaves(root);
    }

    @Override
    public void begin(Move move) {
        String wallet = move.wallet().toString();
        String id = "move/" + wallet + "/" + move.deadline();
        ledger.write(sql -> {
            Postings postings = new Postings(sql);
            if (postings.reasonOf(id).isPresent()
                    || sql.number("select count(*) from move where wallet = ?", wallet) > 0) {
                throw new StateMeshException(
                        BillingErrors.INVALID,
                        "The wallet " + wallet + " has already requested a move.",
                        "statemesh wallet balance");
            }
            long movable = new FormerTotals(sql).withdrawable(wallet, postings.ofWallets(List.of(wallet)));
            if (move.micros() > movable) {
                throw BillingErrors.invalid(
                        "amount",
                        Amounts.format(move.micros()),
                        "up to the " + Amounts.format(movable) + " that is available in the former pot");
            }
            sql.update(
                    "insert into move values (?, ?, ?, ?)",
                    wallet,
                    move.micros(),
                    move.deadline(),
                    move.deposit().toString());
            sql.update(
                    "insert into withdrawal values (?, ?, ?, ?)",
                    id,
                    wallet,
                    move.micros(),
                    clock.instant().getEpochSecond());
            postings.post(id, "move from the former pot", new Book());
        });
    }

    @Override
    public List<Move> open() {
        return ledger.read(sql -> sql.list(
                "select wallet, amount, deadline, deposit from move",
                row -> new Move(
                        Address.ofHex(row.getString(1)),
                        row.getLong(2),
                        row.getLong(3),
                        Bytes.ofHex(row.getString(4)))));
    }

    @Override
    public void end(Move move) {
        ledger.write(sql ->
                sql.update("delete from move where wallet = ?", move.wallet().toString()));
    }
}
