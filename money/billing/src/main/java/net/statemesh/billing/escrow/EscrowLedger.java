// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentEvent;
import net.statemesh.payments.settle.SettlementLedger;
import net.statemesh.payments.settle.WalletTotals;
import net.statemesh.postgres.Sql;

/** The ledger as the settler of a first-version pot sees it. The views for other pots share its position and its leaves. */
public final class EscrowLedger implements SettlementLedger {
    private static final int LEAVES_ALWAYS_KEPT = 100;

    private final Ledger ledger;
    private final LeavesFolder copies;
    private final InstantSource clock;
    private volatile Instant followedAt = Instant.EPOCH;

    public EscrowLedger(Ledger ledger, LeavesFolder copies, InstantSource clock) {
        this.ledger = ledger;
        this.copies = copies;
        this.clock = clock;
    }

    /**
     * Ties the ledger to an escrow. A different one is refused while the ledger has balances, except on a development
     * chain, where they are voided.
     */
    void bind(String escrow, int version, boolean isDevelopmentChain) {
        ledger.write(sql -> {
            String bound = firstEscrow(sql);
            if (bound.equals(escrow)) {
                return;
            }
            Postings postings = new Postings(sql);
            Book book = postings.all();
            if (!book.accounts().isEmpty() && !isDevelopmentChain) {
                throw new StateMeshException(
                        BillingErrors.LEDGER_DIVERGED,
                        "The ledger has balances in another escrow than the configured one.",
                        List.of("ledger: " + bound, "configured: " + escrow),
                        List.of("pass the zone's original file to --billing-pot"));
            }
            voidBalances(sql, book);
            postings.post("escrow/" + UUID.randomUUID(), "start with the escrow " + escrow, book);
            sql.update("delete from pot_wallet; delete from former_total; delete from held_earning; delete from move");
            sql.update("""
                    update ledger set escrow = ?, escrow_closed = false, followed_block = 0,
                        pot_version = ?, pot_generation = 0, recovered_at = 0, former_escrow = '', former_block = 0
                    """, escrow, version);
        });
    }

    /** Returns the escrow with which the ledger has begun, or the empty string. */
    static String firstEscrow(Sql sql) {
        return sql.first("select coalesce(nullif(former_escrow, ''), escrow) from ledger", row -> row.getString(1))
                .orElseThrow();
    }

    Instant followedAt() {
        return followedAt;
    }

    @Override
    public long followedBlock() {
        return ledger.position().followedBlock();
    }

    @Override
    public void apply(List<PaymentEvent> events, long throughBlock) {
        follow(
                1,
                throughBlock,
                sql -> events.stream().filter(event -> isNew(sql, event)).forEach(event -> apply(sql, event)));
    }

    /** Records the events of the current pot up to a block in one transaction. */
    void follow(int version, long throughBlock, Consumer<Sql> events) {
        ledger.write(sql -> {
            // The follower of a first-version pot can still be running just after the migration.
            if (sql.number("select pot_version from ledger") == version) {
                events.accept(sql);
                sql.update("update ledger set followed_block = greatest(followed_block, ?)", throughBlock);
            }
        });
        followedAt = clock.instant();
    }

    static boolean isNew(Sql sql, PaymentEvent event) {
        return new Postings(sql).reasonOf(postingOf(event.id())).isEmpty();
    }

    static String postingOf(String event) {
        return "chain/" + event;
    }

    void apply(Sql sql, PaymentEvent event) {
        Postings postings = new Postings(sql);
        String id = postingOf(event.id());
        switch (event) {
            case PaymentEvent.Deposited(var _, Address wallet, long micros) -> {
                Book book = new Book();
                book.move(Kind.DEPOSITS.of(wallet.toString()), Kind.AVAILABLE.of(wallet.toString()), micros);
                postings.post(id, "deposit", book);
            }
            // It is granted when the open period has been charged, so that it cannot outrun the bill.
            case PaymentEvent.WithdrawalRequested(var _, Address wallet, long micros) -> {
                sql.update(
                        "insert into withdrawal values (?, ?, ?, ?)",
                        id,
                        wallet.toString(),
                        micros,
                        clock.instant().getEpochSecond());
                postings.post(id, "withdrawal request", new Book());
            }
            case PaymentEvent.Closed _ -> {
                Book book = postings.all();
                voidBalances(sql, book);
                postings.post(id, "the escrow was closed", book);
                sql.update("update ledger set escrow_closed = true");
            }
        }
    }

    private static void voidBalances(Sql sql, Book book) {
        book.accounts().forEach(account -> book.move(account, Account.CLEARING, book.balance(account)));
        sql.update("delete from withdrawal");
    }

    @Override
    public long closedUntil() {
        return ledger.read(sql -> sql.number("select max(ends) from period"));
    }

    @Override
    public List<WalletTotals> totals() {
        // After a migration, the accounts also hold the money of the new pot.
        Book book = ledger.read(sql -> new PotWallets(sql).apply() ? new Book() : new Postings(sql).all());
        return book.spent().entrySet().stream()
                .map(each -> new WalletTotals(
                        Address.ofHex(each.getKey()),
                        each.getValue(),
                        book.balance(Kind.EARNED.of(each.getKey())),
                        book.balance(Kind.WITHDRAWN.of(each.getKey()))))
                .toList();
    }

    @Override
    public void saveLeaves(String root, String json) {
        copies.write(root, json);
        Instant now = clock.instant();
        ledger.write(sql -> {
            sql.update(
                    "insert into leaves values (?, ?, ?) on conflict (root) do update set saved = excluded.saved",
                    root,
                    now.getEpochSecond(),
                    json);
            sql.update(
                    "delete from leaves where saved < ? and root not in (select root from leaves order by saved desc limit ?)",
                    now.minus(StoredEvidence.RETENTION).getEpochSecond(),
                    LEAVES_ALWAYS_KEPT);
        });
    }

    @Override
    public Optional<String> leaves(String root) {
        return ledger.read(
                        sql -> sql.first("select document from leaves where root = ?", row -> row.getString(1), root))
                .or(() -> copies.read(root));
    }
}
