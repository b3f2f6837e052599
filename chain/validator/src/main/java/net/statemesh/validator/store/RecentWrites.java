// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.jspecify.annotations.Nullable;

/**
 * The state that the latest blocks wrote, which the next ones mostly read: a look into RocksDB costs far more. Only the store's one
 * writer adds to it, so no reader can put back a value that was replaced meanwhile. Any thread may read.
 */
final class RecentWrites {
    private static final Set<Table> STATE =
            EnumSet.of(Table.ACCOUNTS, Table.STORAGE, Table.ACCOUNT_TRIE, Table.STORAGE_TRIE);

    /** What an entry takes beside its key and value. */
    private static final int ENTRY_BYTES = 128;

    @SuppressWarnings("ArrayRecordComponent") // compared by content
    private record Key(Table table, byte[] bytes) implements Comparable<Key> {
        /** Senders choose keys: those that they make collide are found in a tree. */
        @Override
        public int compareTo(Key other) {
            return table == other.table ? Arrays.compare(bytes, other.bytes) : table.compareTo(other.table);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && table == key.table && Arrays.equals(bytes, key.bytes);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(bytes) + table.hashCode();
        }
    }

    /** When the younger one is full, the older one goes as a whole. */
    private record Generations(Map<Key, Writes.Write> younger, Map<Key, Writes.Write> older) {}

    private final long generationBytes;
    private volatile Generations generations = new Generations(new ConcurrentHashMap<>(), Map.of());
    private volatile boolean isBehind;
    private long youngerBytes;

    RecentWrites(long mostBytes) {
        generationBytes = mostBytes / 2;
    }

    /** The last write to a key; null where the store has to be asked. */
    Writes.@Nullable Write last(Table table, byte[] bytes) {
        if (isBehind || !STATE.contains(table)) {
            return null;
        }
        Generations now = generations;
        Key key = new Key(table, bytes);
        Writes.Write write = now.younger.get(key);
        return write == null ? now.older.get(key) : write;
    }

    /** Runs the store's write. Meanwhile the store answers: who has seen a block there must not get the state before it here. */
    void during(Writes writes, Runnable writing) {
        isBehind = true;
        writing.run();
        for (Writes.Write write : writes.all()) {
            if (STATE.contains(write.table())) {
                add(write);
            }
        }
        isBehind = false;
    }

    private void add(Writes.Write write) {
        if (youngerBytes >= generationBytes) {
            generations = new Generations(new ConcurrentHashMap<>(), generations.younger);
            youngerBytes = 0;
        }
        Writes.Write before = generations.younger.put(new Key(write.table(), write.key()), write);
        youngerBytes += bytes(write) - (before == null ? 0 : bytes(before));
    }

    private static int bytes(Writes.Write write) {
        byte[] value = write.value();
        return ENTRY_BYTES + write.key().length + (value == null ? 0 : value.length);
    }
}
