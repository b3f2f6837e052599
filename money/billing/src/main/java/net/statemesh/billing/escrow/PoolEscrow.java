// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.FormerTotals.Part;
import net.statemesh.billing.ledger.HeldEarnings;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PoolEvent;
import net.statemesh.payments.settle.PoolLedger;
import net.statemesh.postgres.Sql;

/** The ledger as the settler of a second-version pot sees it. */
record PoolEscrow(Ledger ledger, EscrowLedger shared, InstantSource clock) implements PoolLedger {
    @Override
    public long followedBlock() {
        return shared.followedBlock();
    }

    @Override
    public void apply(List<PoolEvent> events, long throughBlock) {
        shared.follow(
                2,
                throughBlock,
                sql -> events.forEach(event -> {
                    Postings postings = new Postings(sql);
                    String id = EscrowLedger.postingOf(event.id());
                    if (postings.reasonOf(id).isEmpty()) {
                        Book book = postings.ofWallets(List.of(event.wallet().toString()));
                        postings.post(id, apply(event, book, new PotWallets(sql)), book);
                    }
                }));
    }

    /** Returns the reason of the event's posting. */
    private String apply(PoolEvent event, Book book, PotWallets wallets) {
        String wallet = event.wallet().toString();
        return switch (event.kind()) {
            case DEPOSITED -> {
                book.move(Kind.DEPOSITS.of(wallet), Kind.AVAILABLE.of(wallet), event.micros());
                book.repayDebt(wallet);
                yield "deposit";
            }
            // The contract stops the allowance from growing into the amount, so no project may rely on it from now on.
            case WITHDRAWAL_REQUESTED -> {
                book.moveUpTo(Kind.WITHDRAWING.of(wallet), Kind.AVAILABLE.of(wallet), Long.MAX_VALUE);
                book.takeFunds(wallet, Kind.WITHDRAWING.of(wallet), event.micros());
                wallets.setRequest(wallet, event.micros(), clock.instant().getEpochSecond());
                yield "withdrawal request";
            }
            case WITHDRAWN -> {
                book.moveUpTo(Kind.WITHDRAWING.of(wallet), Kind.AVAILABLE.of(wallet), Long.MAX_VALUE);
                book.takeOrOwe(wallet, Kind.WITHDRAWN.of(wallet), event.micros());
                wallets.setRequest(wallet, 0, 0);
                yield "withdrawal";
            }
            case LIMIT_SET -> {
                wallets.setLimit(wallet, event.micros());
                yield "hourly limit";
            }
        };
    }

    /** The payments that recover from a theft belong to the next period, so nothing is settled until that has closed. */
    @Override
    public long closedUntil() {
        return ledger.read(sql -> sql.number("select max(ends) from period, ledger where ends > recovered_at"));
    }

    @Override
    public long generation() {
        return ledger.read(TheftRecovery::generation);
    }

    @Override
    public List<Totals> totals() {
        return ledger.read(sql -> totals(sql, new Postings(sql).all()));
    }

    static List<Totals> totals(Sql sql, Book book) {
        PotWallets wallets = new PotWallets(sql);
        Map<String, Part> former = new FormerTotals(sql).all();
        Map<String, Long> refunded = wallets.refunded();
        Map<String, Long> held = new HeldEarnings(sql).byWallet();
        return wallets.charges(book).entrySet().stream()
                .map(each -> new Totals(
                        Address.ofHex(each.getKey()),
                        each.getValue(),
                        refunded.getOrDefault(each.getKey(), 0L),
                        book.balance(Kind.EARNED.of(each.getKey()))
                                - former.getOrDefault(each.getKey(), Part.NONE).earned(),
                        held.getOrDefault(each.getKey(), 0L)))
                .toList();
    }

    @Override
    public Map<Address, Long> requestedBy(long time) {
        return ledger.read(sql -> {
            Map<String, Long> requests = new PotWallets(sql).requestsBy(time);
            Book book = new Postings(sql).ofWallets(List.copyOf(requests.keySet()));
            FormerTotals former = new FormerTotals(sql);
            return requests.entrySet().stream()
                    .collect(Collectors.toMap(
                            each -> Address.ofHex(each.getKey()),
                            each -> each.getValue()
                                    + book.balance(Kind.WITHDRAWN.of(each.getKey()))
                                    - former.of(each.getKey()).withdrawn()));
        });
    }

    @Override
    public void saveLeaves(String root, String json) {
        shared.saveLeaves(root, json);
    }

    @Override
    public Optional<String> leaves(String root) {
        return shared.leaves(root);
    }
}
