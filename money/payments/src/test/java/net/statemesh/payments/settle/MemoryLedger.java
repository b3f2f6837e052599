// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentEvent;

/** The simplest ledger that keeps the contract of {@link SettlementLedger}. */
public final class MemoryLedger implements SettlementLedger {
    private final Set<String> applied = new HashSet<>();
    private final Map<Address, Long> deposits = new HashMap<>();
    private final Map<Address, WalletTotals> totals = new HashMap<>();
    private final Map<String, String> leaves = new HashMap<>();
    private long followed;
    private long closedUntil;

    public synchronized long available(Address wallet) {
        WalletTotals total = add(wallet, 0, 0, 0);
        return deposits.getOrDefault(wallet, 0L) - total.spentMicros() - total.withdrawnMicros();
    }

    public synchronized void charge(Address customer, Address operator, long micros) {
        add(customer, micros, 0, 0);
        add(operator, 0, micros, 0);
    }

    public synchronized void closePeriod(long end) {
        closedUntil = end;
    }

    synchronized WalletTotals add(Address wallet, long spent, long earned, long withdrawn) {
        WalletTotals old = totals.getOrDefault(wallet, new WalletTotals(wallet, 0, 0, 0));
        WalletTotals sum = new WalletTotals(
                wallet, old.spentMicros() + spent, old.earnedMicros() + earned, old.withdrawnMicros() + withdrawn);
        totals.put(wallet, sum);
        return sum;
    }

    @Override
    public synchronized long followedBlock() {
        return followed;
    }

    @Override
    public synchronized void apply(List<PaymentEvent> events, long throughBlock) {
        for (PaymentEvent event : events) {
            assertThat(applied.add(event.id())).as("%s is new", event).isTrue();
            switch (event) {
                case PaymentEvent.Deposited(String _, Address wallet, long micros) ->
                    deposits.merge(wallet, micros, Long::sum);
                case PaymentEvent.WithdrawalRequested(String _, Address wallet, long micros) ->
                    add(wallet, 0, 0, Math.min(micros, available(wallet)));
                case PaymentEvent.Closed _ -> deposits.clear();
            }
        }
        followed = throughBlock;
    }

    @Override
    public synchronized long closedUntil() {
        return closedUntil;
    }

    @Override
    public synchronized List<WalletTotals> totals() {
        return List.copyOf(totals.values());
    }

    @Override
    public synchronized void saveLeaves(String root, String json) {
        leaves.put(root, json);
    }

    @Override
    public synchronized Optional<String> leaves(String root) {
        return Optional.ofNullable(leaves.get(root));
    }
}
