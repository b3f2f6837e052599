// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PoolEvent;

/** A ledger for a second-version pot whose totals a test sets. It grants every withdrawal. */
public final class MemoryPoolLedger implements PoolLedger {
    private final Map<Address, Totals> totals = new HashMap<>();
    private final Map<Address, Long> requested = new HashMap<>();
    private final Map<Address, Long> withdrawn = new HashMap<>();
    private final Map<String, String> leaves = new HashMap<>();
    private long followed;
    private long closedUntil;

    public synchronized void charge(Address customer, Address operator, long micros) {
        add(new Totals(customer, micros, 0, 0, 0));
        add(new Totals(operator, 0, 0, micros, 0));
    }

    public synchronized void add(Totals change) {
        totals.merge(
                change.wallet(),
                change,
                (a, b) -> new Totals(
                        a.wallet(),
                        a.spentMicros() + b.spentMicros(),
                        a.refundedMicros() + b.refundedMicros(),
                        a.earnedMicros() + b.earnedMicros(),
                        a.heldBackMicros() + b.heldBackMicros()));
    }

    public synchronized void closePeriod(long end) {
        closedUntil = end;
    }

    @Override
    public synchronized void apply(List<PoolEvent> events, long throughBlock) {
        for (PoolEvent event : events) {
            if (event.kind() == PoolEvent.Kind.WITHDRAWAL_REQUESTED) {
                requested.put(event.wallet(), withdrawn.getOrDefault(event.wallet(), 0L) + event.micros());
            } else if (event.kind() == PoolEvent.Kind.WITHDRAWN) {
                requested.remove(event.wallet());
                withdrawn.merge(event.wallet(), event.micros(), Long::sum);
            }
        }
        followed = throughBlock;
    }

    @Override
    public synchronized long followedBlock() {
        return followed;
    }

    @Override
    public long generation() {
        return 0;
    }

    @Override
    public synchronized long closedUntil() {
        return closedUntil;
    }

    @Override
    public synchronized List<Totals> totals() {
        return List.copyOf(totals.values());
    }

    @Override
    public synchronized Map<Address, Long> requestedBy(long time) {
        return Map.copyOf(requested);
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
