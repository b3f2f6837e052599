// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * One account's pooled transactions, by nonce. It maintains {@code nextNonce <= untakenNonce <= freeNonce}
 * incrementally, and is guarded by the pool's lock.
 */
final class SenderQueue {
    final Address sender;
    private final Map<Long, PooledTransaction> byNonce = new HashMap<>();
    /** The account's nonce after the latest block. */
    private long nextNonce;
    /** The first missing nonce at or after {@code nextNonce}. */
    private long freeNonce;
    /** The first nonce at or after {@code nextNonce} that is missing or not in an event. */
    private long untakenNonce;
    /** The maximum total cost of these transactions. */
    private BigInteger mostWei = BigInteger.ZERO;
    /** The transaction by which the pool currently sorts this queue, if any. */
    @Nullable
    PooledTransaction ready;

    SenderQueue(Address sender, long nextNonce) {
        this.sender = sender;
        this.nextNonce = nextNonce;
        freeNonce = nextNonce;
        untakenNonce = nextNonce;
    }

    long nextNonce() {
        return nextNonce;
    }

    long freeNonce() {
        return freeNonce;
    }

    BigInteger mostWei() {
        return mostWei;
    }

    int size() {
        return byNonce.size();
    }

    Collection<PooledTransaction> all() {
        return byNonce.values();
    }

    @Nullable
    PooledTransaction at(long nonce) {
        return byNonce.get(nonce);
    }

    /** Returns the first transaction that is not in an event, unless a gap precedes it. */
    @Nullable
    PooledTransaction firstUntaken() {
        return byNonce.get(untakenNonce);
    }

    /** Returns the executable transactions that are not in an event, by nonce. */
    Stream<PooledTransaction> runnable() {
        return LongStream.range(untakenNonce, freeNonce).mapToObj(byNonce::get).filter(each -> !each.isTaken);
    }

    /** Returns the untaken transactions from the first nonce gap or underpriced transaction on, highest nonce first. */
    List<PooledTransaction> stuck(Word baseFee) {
        long firstStuck = runnable()
                .filter(each -> !each.pays(baseFee))
                .mapToLong(each -> each.transaction.nonce())
                .findFirst()
                .orElse(freeNonce);
        return byNonce.values().stream()
                .filter(each -> !each.isTaken && each.transaction.nonce() >= firstStuck)
                .sorted(Comparator.comparingLong((PooledTransaction each) -> each.transaction.nonce())
                        .reversed())
                .toList();
    }

    void put(PooledTransaction waiting) {
        deduct(byNonce.put(waiting.transaction.nonce(), waiting));
        mostWei = mostWei.add(waiting.mostWei);
        settle();
    }

    void take(PooledTransaction waiting) {
        waiting.isTaken = true;
        settle();
    }

    void release(PooledTransaction waiting) {
        waiting.isTaken = false;
        untakenNonce = Math.min(untakenNonce, waiting.transaction.nonce());
    }

    void remove(PooledTransaction waiting) {
        long nonce = waiting.transaction.nonce();
        deduct(byNonce.remove(nonce));
        freeNonce = Math.min(freeNonce, nonce);
        untakenNonce = Math.min(untakenNonce, nonce);
    }

    /** Advances the account's nonce, and removes and returns the transactions below it. */
    List<PooledTransaction> advanceTo(long nonce) {
        List<PooledTransaction> old = new ArrayList<>();
        for (long each = nextNonce; each < nonce && !byNonce.isEmpty(); each++) {
            PooledTransaction waiting = byNonce.remove(each);
            if (waiting != null) {
                deduct(waiting);
                old.add(waiting);
            }
        }
        nextNonce = Math.max(nextNonce, nonce);
        settle();
        return old;
    }

    private void deduct(@Nullable PooledTransaction removed) {
        if (removed != null) {
            mostWei = mostWei.subtract(removed.mostWei);
        }
    }

    private void settle() {
        freeNonce = Math.max(freeNonce, nextNonce);
        while (byNonce.containsKey(freeNonce)) {
            freeNonce++;
        }
        untakenNonce = Math.max(untakenNonce, nextNonce);
        for (PooledTransaction next = byNonce.get(untakenNonce);
                next != null && next.isTaken;
                next = byNonce.get(untakenNonce)) {
            untakenNonce++;
        }
    }
}
