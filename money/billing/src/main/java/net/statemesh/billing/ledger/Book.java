// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.billing.ledger.Account.Kind;

/** Balances in micro-dollars, and the transfers since they were read. Nothing is stored until {@link Postings#post}. */
public final class Book {
    private final Map<Account, Long> balances = new LinkedHashMap<>();
    private final Map<String, List<Account>> byProject = new HashMap<>();
    private final Map<String, List<Account>> byWallet = new HashMap<>();
    private final List<Transfer> transfers = new ArrayList<>();

    record Transfer(Account debit, Account credit, long micros) {}

    public long balance(Account account) {
        return balances.getOrDefault(account, 0L);
    }

    public List<Account> accounts() {
        return List.copyOf(balances.keySet());
    }

    /** After a change of wallet, a project has several holds until the period closes. */
    public List<Account> accounts(Kind kind, String project) {
        return byProject.getOrDefault(project, List.of()).stream()
                .filter(account -> account.kind() == kind)
                .toList();
    }

    public long sum(Kind kind, String project) {
        return accounts(kind, project).stream().mapToLong(this::balance).sum();
    }

    /** Returns what each wallet has ever paid: the part of its deposits that is in none of its accounts. */
    public Map<String, Long> spent() {
        Map<String, Long> spent = new TreeMap<>();
        balances.forEach((account, balance) ->
                spent.merge(account.wallet(), account.kind() == Kind.EARNED ? 0 : -balance, Math::addExact));
        spent.remove("");
        return spent;
    }

    /** A negative amount moves the other way. The database refuses a posting that overdraws an account. */
    public void move(Account from, Account to, long micros) {
        if (micros < 0) {
            move(to, from, Math.negateExact(micros));
        } else if (micros > 0) {
            add(from, -micros);
            add(to, micros);
            transfers.add(new Transfer(from, to, micros));
        }
    }

    /** Moves as much of an amount as the account has, and returns that. */
    public long moveUpTo(Account from, Account to, long micros) {
        long moved = Math.max(0, Math.min(micros, balance(from)));
        move(from, to, moved);
        return moved;
    }

    /** Moves up to an amount from all funds of a wallet, beginning with those that no project relies on. It returns what it has moved. */
    public long takeFunds(String wallet, Account to, long micros) {
        long taken = 0;
        for (Kind kind : List.of(Kind.AVAILABLE, Kind.WITHDRAWING, Kind.HELD, Kind.CREDIT)) {
            for (Account from : List.copyOf(byWallet.getOrDefault(wallet, List.of()))) {
                if (from.kind() == kind && !from.equals(to)) {
                    taken += moveUpTo(from, to, micros - taken);
                }
            }
        }
        return taken;
    }

    /** Moves an amount that has already left a wallet on the chain. The wallet owes what its funds lack, and gets a negative amount back. */
    public void takeOrOwe(String wallet, Account to, long micros) {
        move(Kind.OWED.of(wallet), to, micros - takeFunds(wallet, to, micros));
        moveUpTo(Kind.OWED.of(wallet), Kind.AVAILABLE.of(wallet), Long.MAX_VALUE);
    }

    /** Repays what a wallet owes, as far as its available balance allows. */
    public void repayDebt(String wallet) {
        moveUpTo(Kind.AVAILABLE.of(wallet), Kind.OWED.of(wallet), -balance(Kind.OWED.of(wallet)));
    }

    void add(Account account, long micros) {
        if (!balances.containsKey(account)) {
            byProject.computeIfAbsent(account.project(), _ -> new ArrayList<>()).add(account);
            byWallet.computeIfAbsent(account.wallet(), _ -> new ArrayList<>()).add(account);
        }
        balances.merge(account, micros, Math::addExact);
    }

    public boolean isChanged() {
        return !transfers.isEmpty();
    }

    List<Transfer> takeTransfers() {
        List<Transfer> taken = List.copyOf(transfers);
        transfers.clear();
        return taken;
    }
}
