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
 * Transactions that wait for a block, by sender and nonce. What an event has taken stays here until a block has it, so that the next nonce of
 * an account is known; it comes back when it was in vain. Any thread may call.
 */
public final class TransactionPool {
    /** Whose next transaction pays the highest tip, and of equal ones, which came first. */
    private static final Comparator<SenderQueue> ORDER = Comparator.comparing(
                    (SenderQueue queue) -> ready(queue).tip(), Comparator.reverseOrder())
            .thenComparingLong(queue -> ready(queue).arrivedMillis)
            .thenComparing(queue -> queue.sender);

    /** How long a transaction stays that cannot run. */
    static final long STUCK_MILLIS = Duration.ofHours(3).toMillis();

    /** Most transactions that others are told of at once, and their bytes: well below what a message may have. */
    static final int MAX_TOLD = 5_000;

    private static final int MAX_TOLD_BYTES = 4 << 20;

    /** Between two looks at all that waits. */
    private static final long TIDY_MILLIS = 10_000;

    private final PoolLimits limits;
    private final Accounts accounts;
    private final Map<Address, SenderQueue> queues = new HashMap<>();
    private final Map<Word, Waiting> byHash = new HashMap<>();
    private final TreeSet<SenderQueue> ready = new TreeSet<>(ORDER);
    /** How many of the ready queues offer each maximum fee next. */
    private final TreeMap<Word, Integer> offers = new TreeMap<>();

    private Word lastBaseFee = Word.ZERO;
    private long bytes;
    private long tidiedMillis;
    private Consumer<SignedTransaction> listener = transaction -> {};

    public TransactionPool(PoolLimits limits, Accounts accounts) {
        this.limits = limits;
        this.accounts = accounts;
    }

    private static Waiting ready(SenderQueue queue) {
        Waiting waiting = queue.ready;
        if (waiting == null) {
            throw new IllegalStateException("a queue without anything to take is in the order");
        }
        return waiting;
    }

    /**
     * Adds a transaction.
     *
     * @param isOwn whether a client gave it to this node itself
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
        Waiting added = new Waiting(transaction, nowMillis, isOwn);
        Admission.checkNonce(transaction.nonce(), queue, limits);
        Admission.checkFunds(added, queue, account.balance().toBigInteger());
        Waiting before = queue.at(transaction.nonce());
        if (before != null && !before.yieldsTo(transaction)) {
            throw new RefusedTransactionException("replacement transaction underpriced: "
                    + (before.isTaken
                            ? "the transaction with this nonce is already being included in a block"
                            : "raise both maxPriorityFeePerGas and maxFeePerGas by at least 10%"));
        }
        requireRoom(queue, transaction, before);
        if (before != null) {
            forget(before);
        }
        put(queue, added);
    }

    private void requireRoom(SenderQueue queue, SignedTransaction transaction, @Nullable Waiting before)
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

    private static int bytes(Waiting waiting) {
        return waiting.transaction.encoded().size();
    }

    private void forget(Waiting waiting) {
        if (byHash.remove(waiting.transaction.hash()) != null) {
            bytes -= bytes(waiting);
        }
    }

    /** A new one is kept with its first transaction: who is refused leaves nothing here. */
    private SenderQueue queue(Address sender) {
        SenderQueue known = queues.get(sender);
        return known == null ? new SenderQueue(sender, accounts.account(sender).nonce()) : known;
    }

    /** How many accounts have transactions here. */
    synchronized int senders() {
        return queues.size();
    }

    /** From now on: hears of what comes in, and hands it on without delay. */
    public synchronized void listen(Consumer<SignedTransaction> hearer) {
        listener = hearer;
    }

    private void put(SenderQueue queue, Waiting waiting) {
        listener.accept(waiting.transaction);
        byHash.put(waiting.transaction.hash(), waiting);
        bytes += bytes(waiting);
        queues.put(queue.sender, queue);
        queue.put(waiting);
        reorder(queue);
    }

    /** After whatever has changed a queue. */
    private void reorder(SenderQueue queue) {
        Waiting first = queue.firstUntaken();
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

    /** What a new event may hold. */
    public record Room(long gas, int bytes, Word baseFee) {}

    /** Takes transactions for an event, the best first; {@code mayTake} says whose turn it is with those that came from other nodes. */
    public synchronized List<SignedTransaction> take(Room room, Predicate<Turn> mayTake) {
        lastBaseFee = room.baseFee();
        List<SignedTransaction> taken = new ArrayList<>();
        List<SenderQueue> aside = new ArrayList<>();
        long gasLeft = room.gas();
        int bytesLeft = room.bytes();
        while (!ready.isEmpty()) {
            SenderQueue queue = ready.first();
            Waiting next = ready(queue);
            Transaction transaction = next.transaction.transaction();
            int bytes = Integer.BYTES + next.transaction.encoded().size();
            if (Long.compareUnsigned(transaction.gasLimit(), gasLeft) > 0 || bytes > bytesLeft) {
                if (!taken.isEmpty()) {
                    break;
                }
                drop(queue, next); // it fits no event, and would keep all others waiting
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

    /** A transaction that other nodes know as well. */
    public record Turn(Address sender, long arrivedMillis) {}

    /** Whether an event could take something at the base fee that {@link #take} or {@link #tidy} was last given. */
    public synchronized boolean hasReady() {
        return offers.ceilingKey(lastBaseFee) != null;
    }

    /** An event of whatever validator has these. */
    public synchronized void taken(List<SignedTransaction> transactions, long nowMillis) {
        for (SignedTransaction transaction : transactions) {
            SenderQueue queue = queue(transaction.sender());
            Waiting known = queue.at(transaction.nonce());
            if (known != null && known.transaction.hash().equals(transaction.hash())) {
                queue.take(known);
                reorder(queue);
            } else if (transaction.nonce() >= queue.nextNonce() && (known == null || !known.isTaken)) {
                if (known != null) {
                    forget(known);
                }
                Waiting waiting = new Waiting(transaction, nowMillis, false);
                waiting.isTaken = true;
                put(queue, waiting);
            } else {
                reorder(queue);
            }
        }
    }

    /** A block has these. */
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

    /** A block could not have this one: it waits again, unless it can never be part of one. */
    public synchronized void skipped(SignedTransaction transaction, Rejection why) {
        Waiting waiting = byHash.get(transaction.hash());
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

    private void drop(SenderQueue queue, Waiting waiting) {
        forget(waiting);
        queue.remove(waiting);
        reorder(queue);
    }

    /**
     * To be called often. What cannot run costs its sender nothing, so it must not keep others out: it goes when it is old, and when the pool is
     * three quarters full.
     */
    public synchronized void tidy(long nowMillis, Word baseFee) {
        lastBaseFee = baseFee;
        boolean isDue = nowMillis - tidiedMillis >= TIDY_MILLIS || nowMillis < tidiedMillis;
        if (isFullerThan(3, 4)) {
            makeRoom(baseFee);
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
            // a message can be lost with its connection
            queue.runnable().forEach(each -> each.isTold = false);
        }
    }

    /** From those with the most that is stuck, and from their ends: one that is missing in the middle would hold up more. */
    private void makeRoom(Word baseFee) {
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

    /** The events that had taken transactions are void: an epoch is over. */
    public synchronized void releaseAll() {
        for (SenderQueue queue : List.copyOf(queues.values())) {
            queue.all().forEach(queue::release);
            reorder(queue);
        }
    }

    /**
     * The next transactions that could run, that no event has, and that nobody was told of lately. Those of a sender
     * come by nonce, as others refuse what is far ahead.
     */
    public synchronized List<SignedTransaction> untold() {
        List<SignedTransaction> untold = new ArrayList<>();
        long untoldBytes = 0;
        for (SenderQueue queue : ready) {
            for (Waiting waiting : queue.runnable().filter(each -> !each.isTold).toList()) {
                if (untold.size() >= MAX_TOLD || untoldBytes >= MAX_TOLD_BYTES) {
                    return untold;
                }
                waiting.isTold = true;
                untold.add(waiting.transaction);
                untoldBytes += bytes(waiting);
            }
        }
        return untold;
    }

    /** The nonce of the account's next transaction when all that can run have run. */
    public synchronized long nextNonce(Address sender) {
        refresh(sender);
        SenderQueue queue = queues.get(sender);
        return queue == null ? accounts.account(sender).nonce() : queue.freeNonce();
    }

    public synchronized Optional<SignedTransaction> find(Word hash) {
        @Nullable Waiting waiting = byHash.get(hash);
        return Optional.ofNullable(waiting).map(found -> found.transaction);
    }

    /** Those that can run, and those that wait for one before them. */
    public record Content(List<SignedTransaction> pending, List<SignedTransaction> queued) {}

    /** Everything, by sender and nonce. */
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
