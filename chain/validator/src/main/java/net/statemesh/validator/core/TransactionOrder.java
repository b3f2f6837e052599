// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.validator.event.SignedEvent;

/**
 * Orders the transactions of confirmed events for execution: by event, without duplicates, and by nonce for each
 * sender.
 */
final class TransactionOrder {
    private TransactionOrder() {}

    static List<SignedTransaction> of(List<SignedEvent> events) {
        Set<Word> seen = new HashSet<>();
        List<SignedTransaction> once = new ArrayList<>();
        for (SignedEvent event : events) {
            for (SignedTransaction transaction : event.transactions()) {
                if (seen.add(transaction.hash())) {
                    once.add(transaction);
                }
            }
        }
        return sorted(once);
    }

    /**
     * Sorts each sender's transactions by nonce within the positions that they occupy, because two validators may have
     * included them concurrently.
     */
    private static List<SignedTransaction> sorted(List<SignedTransaction> transactions) {
        Map<Address, List<SignedTransaction>> bySender = new HashMap<>();
        transactions.forEach(each -> bySender.computeIfAbsent(each.sender(), absent -> new ArrayList<>())
                .add(each));
        Map<Address, Deque<SignedTransaction>> queues = HashMap.newHashMap(bySender.size());
        bySender.forEach((sender, own) -> {
            own.sort(Comparator.comparing(SignedTransaction::nonce, Long::compareUnsigned)
                    .thenComparing(SignedTransaction::hash));
            queues.put(sender, new ArrayDeque<>(own));
        });
        List<SignedTransaction> sorted = new ArrayList<>(transactions.size());
        for (SignedTransaction place : transactions) {
            Deque<SignedTransaction> queue = queues.get(place.sender());
            if (queue != null) {
                sorted.add(queue.remove());
            }
        }
        return sorted;
    }
}
