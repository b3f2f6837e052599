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

    void add(Account account, long micros) {
        if (!balances.containsKey(account)) {
            byProject.computeIfAbsent(account.project(), _ -> new ArrayList<>()).add(account);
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
