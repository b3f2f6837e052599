// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Pinned;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.jspecify.annotations.Nullable;

/** A disk that may lose its latest writes in a power cut, and a machine that may die at any write. */
final class ForgetfulStore implements KeyValueStore {
    /** The machine has died; nothing after this write was done. */
    static final class Died extends IllegalStateException {
        Died() {
            super("the machine has died");
        }
    }

    private InMemoryStore now;
    private InMemoryStore durable;

    /** The writes that {@code durable} lacks. They are applied only at a power cut, which saves most of that work. */
    private final List<Writes> journal = new ArrayList<>();

    private int syncedWrites;
    private int writesToLive = Integer.MAX_VALUE;
    private boolean isLastWriteDone;

    ForgetfulStore(InMemoryStore content) {
        durable = content;
        now = content.copy();
    }

    /** The machine dies at the n-th write from now on, before or after it is done. */
    void dieAt(int write, boolean isDone) {
        writesToLive = write;
        isLastWriteDone = isDone;
    }

    InMemoryStore backup() {
        return now.copy();
    }

    void restore(InMemoryStore backup) {
        journal.clear();
        syncedWrites = 0;
        durable = backup.copy();
        now = backup.copy();
    }

    void liveOn() {
        writesToLive = Integer.MAX_VALUE;
    }

    /** After the end of the process all is there; after a power cut the latest writes may be gone, from some point on. */
    void restart(boolean isPowerCut, SplittableRandom random) {
        liveOn();
        if (!isPowerCut) {
            return;
        }
        int kept = syncedWrites + random.nextInt(journal.size() - syncedWrites + 1);
        journal.subList(0, kept).forEach(writes -> durable.write(writes, Durability.POWER));
        journal.clear();
        syncedWrites = 0;
        now = durable.copy();
    }

    @Override
    public void write(Writes writes, Durability durability) {
        boolean isLast = --writesToLive <= 0;
        if (isLast && !isLastWriteDone) {
            throw new Died();
        }
        now.write(writes, durability);
        journal.add(writes);
        if (durability == Durability.POWER) {
            syncedWrites = journal.size();
        }
        if (isLast) {
            throw new Died();
        }
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return now.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte @Nullable [] to, Visitor visitor) {
        now.scan(table, from, to, visitor);
    }

    @Override
    public Pinned pin() {
        return now.pin();
    }

    @Override
    public void close() {
        // nothing is open
    }
}
