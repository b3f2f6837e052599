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

/** One account's transactions by nonce. Where they end, and where the taken ones end, is kept and not searched for. */
final class SenderQueue {
    final Address sender;
    private final Map<Long, Waiting> byNonce = new HashMap<>();
    /** The account's nonce after the newest block. */
    private long nextNonce;
    /** All from the next nonce up to this one are here. */
    private long freeNonce;
    /** All from the next nonce up to this one are here and taken. */
    private long untakenNonce;
    /** The most that all transactions here can take from the sender. */
    private BigInteger mostWei = BigInteger.ZERO;
    /** What the next event may take, if anything; kept for the order of queues. */
    @Nullable
    Waiting ready;

    SenderQueue(Address sender, long nextNonce) {
        this.sender = sender;
        this.nextNonce = nextNonce;
        freeNonce = nextNonce;
        untakenNonce = nextNonce;
    }

    long nextNonce() {
        return nextNonce;
    }

    /** The first nonce that no transaction here has, counted from the next one that can run. */
    long freeNonce() {
        return freeNonce;
    }

    BigInteger mostWei() {
        return mostWei;
    }

    int size() {
        return byNonce.size();
    }

    Collection<Waiting> all() {
        return byNonce.values();
    }

    @Nullable
    Waiting at(long nonce) {
        return byNonce.get(nonce);
    }

    /** The first transaction that no event has, if all before it are there. */
    @Nullable
    Waiting firstUntaken() {
        return byNonce.get(untakenNonce);
    }

    /** What could run and no event has, by nonce. */
    Stream<Waiting> runnable() {
        return LongStream.range(untakenNonce, freeNonce).mapToObj(byNonce::get).filter(each -> !each.isTaken);
    }

    /** What no event can take at this price, because it pays less or waits for one that is missing or does; the highest nonce first. */
    List<Waiting> stuck(Word baseFee) {
        long firstStuck = runnable()
                .filter(each -> !each.pays(baseFee))
                .mapToLong(each -> each.transaction.nonce())
                .findFirst()
                .orElse(freeNonce);
        return byNonce.values().stream()
                .filter(each -> !each.isTaken && each.transaction.nonce() >= firstStuck)
                .sorted(Comparator.comparingLong((Waiting each) -> each.transaction.nonce())
                        .reversed())
                .toList();
    }

    void put(Waiting waiting) {
        deduct(byNonce.put(waiting.transaction.nonce(), waiting));
        mostWei = mostWei.add(waiting.mostWei);
        settle();
    }

    void take(Waiting waiting) {
        waiting.isTaken = true;
        settle();
    }

    void release(Waiting waiting) {
        waiting.isTaken = false;
        untakenNonce = Math.min(untakenNonce, waiting.transaction.nonce());
    }

    void remove(Waiting waiting) {
        long nonce = waiting.transaction.nonce();
        deduct(byNonce.remove(nonce));
        freeNonce = Math.min(freeNonce, nonce);
        untakenNonce = Math.min(untakenNonce, nonce);
    }

    /** A block has moved the account's nonce; answers what is of no use any more. */
    List<Waiting> advanceTo(long nonce) {
        List<Waiting> old = new ArrayList<>();
        for (long each = nextNonce; each < nonce && !byNonce.isEmpty(); each++) {
            Waiting waiting = byNonce.remove(each);
            if (waiting != null) {
                deduct(waiting);
                old.add(waiting);
            }
        }
        nextNonce = Math.max(nextNonce, nonce);
        settle();
        return old;
    }

    private void deduct(@Nullable Waiting removed) {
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
        for (Waiting next = byNonce.get(untakenNonce); next != null && next.isTaken; next = byNonce.get(untakenNonce)) {
            untakenNonce++;
        }
    }
}
