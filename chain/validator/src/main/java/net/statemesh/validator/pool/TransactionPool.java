// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import org.jspecify.annotations.Nullable;

/**
 * Holds pending transactions in memory, in one {@link SenderQueue} per account.
 *
 * <p>A transaction is executable if no nonce gap precedes it. {@link #take} fills an event by repeatedly choosing the
 * sender whose next executable transaction has the highest tip, so each sender's transactions leave in nonce order. A
 * replacement must raise both fee fields by 10%. A full pool rejects new transactions, and {@link #tidy} evicts only
 * those that cannot run.
 *
 * <p>A transaction in any validator's event is <em>taken</em>. It cannot be taken again or replaced, but stays until a
 * block includes it, so that the account's next nonce is known. It is released if the epoch ends first, or if a block
 * skips it for a temporary reason.
 *
 * <p>All public methods synchronize on the pool, because RPC threads, peer threads and the core thread share it. The
 * listener runs under that lock.
 */
public final class TransactionPool {
    /** Orders senders by their next transaction: highest tip first, then earliest arrival. */
    private static final Comparator<SenderQueue> ORDER = Comparator.comparing(
                    (SenderQueue queue) -> ready(queue).tip(), Comparator.reverseOrder())
            .thenComparingLong(queue -> ready(queue).arrivedMillis)
            .thenComparing(queue -> queue.sender);

    /** How long a transaction that cannot run is kept. */
    static final long STUCK_MILLIS = Duration.ofHours(3).toMillis();

    /** Limits one forwarded batch, in count and in bytes, to well below the message limits. */
    static final int MAX_TOLD = 5_000;

    private static final int MAX_FORWARDED_BYTES = 4 << 20;

    /** The interval between scans of the whole pool. */
    private static final long TIDY_MILLIS = 10_000;

    private final PoolLimits limits;
    private final Accounts accounts;
    private final Map<Address, SenderQueue> queues = new HashMap<>();
    private final Map<Word, PooledTransaction> byHash = new HashMap<>();
    private final TreeSet<SenderQueue> ready = new TreeSet<>(ORDER);
    /** Counts the ready queues by the maximum fee of their next transaction. */
    private final TreeMap<Word, Integer> offers = new TreeMap<>();

    private Word lastBaseFee = Word.ZERO;
    private long bytes;
    private long tidiedMillis;
    private Consumer<SignedTransaction> listener = transaction -> {};

    public TransactionPool(PoolLimits limits, Accounts accounts) {
        this.limits = limits;
        this.accounts = accounts;
    }

    private static PooledTransaction ready(SenderQueue queue) {
        PooledTransaction waiting = queue.ready;
        if (waiting == null) {
            throw new IllegalStateException("a queue without anything to take is in the order");
        }
        return waiting;
    }

    /**
     * Adds a transaction. The caller must have checked the stateless rules, the size, the gas limit and the minimum
     * fee.
     *
     * @param isOwn whether a client submitted it to this node
     */
    public synchronized void add(SignedTransaction transaction, long nowMillis, boolean isOwn)
            throws RefusedTransactionException {
        if (byHash.containsKey(transaction.hash())) {
            throw new RefusedTransactionException("already known transaction");
        }
        Admission.checkFork(transaction.transaction(), accounts.fork());
        Account account = accounts.account(transaction.sender());
        advance(transaction.sender(), account.nonce());
        SenderQueue queue = queue(transaction.sender());
        PooledTransaction added = new PooledTransaction(transaction, nowMillis, isOwn);
        Admission.checkNonce(transaction.nonce(), queue, limits);
        Admission.checkFunds(added, queue, account.balance().toBigInteger());
        PooledTransaction before = queue.at(transaction.nonce());
        if (before != null && !before.yieldsTo(transaction)) {
            throw new RefusedTransactionException("replacement transaction underpriced: "
                    + (before.isTaken
                            ? "the transaction with this nonce is already being included in a block"
                            : "raise both maxPriorityFeePerGas and maxFeePerGas by at least 10%"));
        }
        requireCapacity(queue, transaction, before);
        if (before != null) {
            forget(before);
        }
        put(queue, added);
    }

    private void requireCapacity(SenderQueue queue, SignedTransaction transaction, @Nullable PooledTransaction before)
            throws RefusedTransactionException {
        if (before == null && queue.size() >= limits.perSender()) {
            throw new RefusedTransactionException("txpool is full: " + queue.sender + " has " + limits.perSender()
                    + " pending transactions, which is the limit for one account");
        }
        if (before == null && byHash.size() >= limits.transactions()) {
            throw new RefusedTransactionException("txpool is full: " + limits.transactions()
                    + " transactions are pending, which is the limit; retry after the next blocks");
        }
        long replaced = before == null ? 0 : bytes(before);
        if (bytes - replaced + transaction.encoded().size() > limits.bytes()) {
            throw new RefusedTransactionException("txpool is full: " + bytes + " bytes are pending, and "
                    + limits.bytes() + " are the limit; retry after the next blocks");
        }
    }

    private static int bytes(PooledTransaction waiting) {
        return waiting.transaction.encoded().size();
    }

    private void forget(PooledTransaction waiting) {
        if (byHash.remove(waiting.transaction.hash()) != null) {
            bytes -= bytes(waiting);
        }
    }

    /**
     * Returns the sender's queue. A new one is stored only with its first transaction, so a rejection leaves nothing
     * behind.
     */
    private SenderQueue queue(Address sender) {
        SenderQueue known = queues.get(sender);
        return known == null ? new SenderQueue(sender, accounts.account(sender).nonce()) : known;
    }

    synchronized int senders() {
        return queues.size();
    }

    /** Replaces the listener for added transactions. It must not block. */
    public synchronized void listen(Consumer<SignedTransaction> onAdded) {
        listener = onAdded;
    }

    private void put(SenderQueue queue, PooledTransaction waiting) {
        listener.accept(waiting.transaction);
        byHash.put(waiting.transaction.hash(), waiting);
        bytes += bytes(waiting);
        queues.put(queue.sender, queue);
        queue.put(waiting);
        reorder(queue);
    }

    /** Updates the indexes. It must follow every change of a queue. */
    private void reorder(SenderQueue queue) {
        PooledTransaction first = queue.firstUntaken();
        if (first != queue.ready) {
            if (queue.ready != null) {
                offers.computeIfPresent(queue.ready.maxFee(), (_, count) -> count == 1 ? null : count - 1);
                ready.remove(queue);
            }
            queue.ready = first;
            if (first != null) {
                offers.merge(first.maxFee(), 1, Integer::sum);
                ready.add(queue);
            }
        }
        if (queue.size() == 0) {
            queues.remove(queue.sender);
        }
    }

    /** The capacity of a new event, and the base fee that its transactions must pay. */
    public record Room(long gas, int bytes, Word baseFee) {}

    /**
     * Takes transactions for an event, highest tip first, and drops any that exceeds the whole room while nothing is
     * taken. {@code mayTake} decides whether it is this validator's turn for a relayed one.
     */
    public synchronized List<SignedTransaction> take(Room room, Predicate<Turn> mayTake) {
        lastBaseFee = room.baseFee();
        List<SignedTransaction> taken = new ArrayList<>();
        List<SenderQueue> aside = new ArrayList<>();
        long gasLeft = room.gas();
        int bytesLeft = room.bytes();
        while (!ready.isEmpty()) {
            SenderQueue queue = ready.first();
            PooledTransaction next = ready(queue);
            Transaction transaction = next.transaction.transaction();
            int bytes = Integer.BYTES + next.transaction.encoded().size();
            if (Long.compareUnsigned(transaction.gasLimit(), gasLeft) > 0 || bytes > bytesLeft) {
                if (!taken.isEmpty()) {
                    break;
                }
                drop(queue, next); // It fits no event, and would block all others.
                continue;
            }
            if (!next.pays(room.baseFee())
                    || !(next.isOwn || mayTake.test(new Turn(queue.sender, next.arrivedMillis)))) {
                ready.remove(queue);
                aside.add(queue);
                continue;
            }
            queue.take(next);
            taken.add(next.transaction);
            gasLeft -= transaction.gasLimit();
            bytesLeft -= bytes;
            reorder(queue);
        }
        ready.addAll(aside);
        return taken;
    }

    /** The sender and arrival time of a relayed transaction, which other validators may also have. */
    public record Turn(Address sender, long arrivedMillis) {}

    /** Whether an event could take something at the base fee that {@link #take} or {@link #tidy} was last given. */
    public synchronized boolean hasReady() {
        return offers.ceilingKey(lastBaseFee) != null;
    }

    /**
     * Marks the transactions of any validator's event as taken, and adds unknown ones unless their nonce is used or
     * taken. It applies no admission checks or limits.
     */
    public synchronized void taken(List<SignedTransaction> transactions, long nowMillis) {
        for (SignedTransaction transaction : transactions) {
            SenderQueue queue = queue(transaction.sender());
            PooledTransaction known = queue.at(transaction.nonce());
            if (known != null && known.transaction.hash().equals(transaction.hash())) {
                queue.take(known);
                reorder(queue);
            } else if (transaction.nonce() >= queue.nextNonce() && (known == null || !known.isTaken)) {
                if (known != null) {
                    forget(known);
                }
                PooledTransaction waiting = new PooledTransaction(transaction, nowMillis, false);
                waiting.isTaken = true;
                put(queue, waiting);
            } else {
                reorder(queue);
            }
        }
    }

    /** Removes a block's transactions, and all others whose nonces it has used. */
    public synchronized void included(List<SignedTransaction> transactions) {
        for (SignedTransaction transaction : transactions) {
            advance(transaction.sender(), transaction.nonce() + 1);
            if (transaction.transaction().type() == TransactionType.SET_CODE) {
                refresh(transaction.sender());
            }
        }
    }

    /** With EIP-7702, an authorization or delegated code can use up a nonce without a transaction of the account. */
    private void refresh(Address sender) {
        advance(sender, accounts.account(sender).nonce());
    }

    private void advance(Address sender, long nonce) {
        SenderQueue queue = queues.get(sender);
        if (queue != null) {
            queue.advanceTo(nonce).forEach(this::forget);
            reorder(queue);
        }
    }

    /**
     * Handles a transaction that a block skipped. It is released if its nonce was too high or its fee too low, and
     * dropped otherwise.
     */
    public synchronized void skipped(SignedTransaction transaction, Rejection why) {
        PooledTransaction waiting = byHash.get(transaction.hash());
        SenderQueue queue = queues.get(transaction.sender());
        if (waiting == null || queue == null) {
            return;
        }
        if (why == Rejection.NONCE_TOO_HIGH || why == Rejection.MAX_FEE_BELOW_BASE_FEE) {
            queue.release(waiting);
            reorder(queue);
        } else {
            drop(queue, waiting);
            refresh(queue.sender);
        }
    }

    private void drop(SenderQueue queue, PooledTransaction waiting) {
        forget(waiting);
        queue.remove(waiting);
        reorder(queue);
    }

    /**
     * Evicts transactions that a nonce gap or the base fee holds up, because they cost their senders nothing and must
     * not crowd out others. They are evicted when they are old, or when the pool is three quarters full. The caller
     * must call this often.
     */
    public synchronized void tidy(long nowMillis, Word baseFee) {
        lastBaseFee = baseFee;
        boolean isDue = nowMillis - tidiedMillis >= TIDY_MILLIS || nowMillis < tidiedMillis;
        if (isFullerThan(3, 4)) {
            evictStuck(baseFee);
        }
        if (!isDue) {
            return;
        }
        tidiedMillis = nowMillis;
        for (SenderQueue queue : List.copyOf(queues.values())) {
            if (queue.at(queue.nextNonce()) == null) {
                refresh(queue.sender);
            }
            queue.stuck(baseFee).stream()
                    .takeWhile(each -> nowMillis - each.arrivedMillis >= STUCK_MILLIS)
                    .forEach(each -> drop(queue, each));
            // Forward them again, because a message can be lost with its connection.
            queue.runnable().forEach(each -> each.isTold = false);
        }
    }

    /**
     * Evicts stuck transactions until the pool is half full, starting with the senders that have the most. Highest
     * nonces go first, to avoid new gaps.
     */
    private void evictStuck(Word baseFee) {
        queues.values().stream()
                .map(queue -> Map.entry(queue, queue.stuck(baseFee)))
                .sorted(Comparator.comparingInt(stuck -> -stuck.getValue().size()))
                .toList()
                .forEach(stuck -> stuck.getValue().stream()
                        .takeWhile(_ -> isFullerThan(1, 2))
                        .forEach(each -> drop(stuck.getKey(), each)));
    }

    private boolean isFullerThan(long parts, long of) {
        return byHash.size() * of > limits.transactions() * parts || bytes * of > limits.bytes() * parts;
    }

    /** Releases all taken transactions, because sealing an epoch discards its unconfirmed events. */
    public synchronized void releaseAll() {
        for (SenderQueue queue : List.copyOf(queues.values())) {
            queue.all().forEach(queue::release);
            reorder(queue);
        }
    }

    /**
     * Returns the next executable, untaken transactions that were not forwarded recently, and marks them as forwarded.
     * Each sender's are in nonce order, because peers reject large gaps.
     */
    public synchronized List<SignedTransaction> untold() {
        List<SignedTransaction> untold = new ArrayList<>();
        long untoldBytes = 0;
        for (SenderQueue queue : ready) {
            for (PooledTransaction waiting :
                    queue.runnable().filter(each -> !each.isTold).toList()) {
                if (untold.size() >= MAX_TOLD || untoldBytes >= MAX_FORWARDED_BYTES) {
                    return untold;
                }
                waiting.isTold = true;
                untold.add(waiting.transaction);
                untoldBytes += bytes(waiting);
            }
        }
        return untold;
    }

    /** Returns the account's nonce after all its executable transactions. */
    public synchronized long nextNonce(Address sender) {
        refresh(sender);
        SenderQueue queue = queues.get(sender);
        return queue == null ? accounts.account(sender).nonce() : queue.freeNonce();
    }

    public synchronized Optional<SignedTransaction> find(Word hash) {
        @Nullable PooledTransaction waiting = byHash.get(hash);
        return Optional.ofNullable(waiting).map(found -> found.transaction);
    }

    /** The executable transactions, and those that are queued behind a nonce gap. */
    public record Content(List<SignedTransaction> pending, List<SignedTransaction> queued) {}

    public synchronized Content content() {
        List<SignedTransaction> pending = new ArrayList<>();
        List<SignedTransaction> queued = new ArrayList<>();
        for (SenderQueue queue : queues.values()) {
            long firstFree = queue.freeNonce();
            queue.all()
                    .forEach(each -> (each.transaction.nonce() < firstFree ? pending : queued).add(each.transaction));
        }
        return new Content(pending, queued);
    }

    public synchronized int size() {
        return byHash.size();
    }
}
