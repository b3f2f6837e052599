// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * Caches the senders of the transactions that this node has recently verified. A busy node receives many again that are
 * not in its pool, because the end of an epoch discarded their event or because a block already has them.
 *
 * <p>The key is the whole transaction hash, which covers the signature, and rejections are not cached. Forced
 * collisions therefore cause only misses. The table is one array, so it adds no work for the garbage collector. It is
 * thread-safe.
 */
final class RecentSenders {
    static final int SETS = 1 << 13;
    static final int WAYS = 4;

    /** A hash and a sender. An unused entry has a zero hash. */
    private static final int ENTRY_LONGS = 2 * Word.LIMBS;

    private static final int SET_LONGS = WAYS * ENTRY_LONGS;

    private final SenderChecks checks;
    /** Each set has its newest entry first. */
    private final long[] entries = new long[SETS * SET_LONGS];

    RecentSenders(SenderChecks checks) {
        this.checks = checks;
    }

    /** Returns the same result as {@link SenderChecks#sender}. */
    Address sender(Transaction transaction) throws InvalidTransactionException {
        Address sender = find(transaction.hash());
        if (sender == null) {
            sender = checks.sender(transaction);
            add(transaction.hash(), sender);
        }
        return sender;
    }

    private synchronized @Nullable Address find(Word hash) {
        int set = setOffset(hash);
        for (int at = set; at < set + SET_LONGS; at += ENTRY_LONGS) {
            if (hash.equals(Word.load(entries, at))) {
                return Address.load(entries, at + Word.LIMBS);
            }
        }
        return null;
    }

    private synchronized void add(Word hash, Address sender) {
        int set = setOffset(hash);
        System.arraycopy(entries, set, entries, set + ENTRY_LONGS, SET_LONGS - ENTRY_LONGS);
        hash.store(entries, set);
        sender.store(entries, set + Word.LIMBS);
    }

    private static int setOffset(Word hash) {
        return ((int) hash.w0() & (SETS - 1)) * SET_LONGS;
    }
}
