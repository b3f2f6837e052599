// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.state;

import java.nio.ByteBuffer;
import java.util.Arrays;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Reading;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.jspecify.annotations.Nullable;

/**
 * The undo log of the state: the value of each changed account and slot before each block. It serves historical reads
 * and rollback. Entries are indexed by key and block. Each block also lists its changed keys, so that its entries can
 * be pruned or undone together.
 */
public final class History {
    private static final byte ACCOUNT = 'a';
    private static final byte SLOT = 's';
    private static final byte[] NOTHING = {};

    private History() {}

    /** Returns the value after {@code block}: empty if the key was absent, or null if it has not changed since. */
    static byte @Nullable [] valueAfter(Reading reading, Table table, byte[] key, long block) {
        byte[] prefix = prefix(table, key);
        Found found = new Found();
        reading.scan(Table.HISTORY, Keys.join(prefix, Keys.of(block + 1)), Keys.behind(prefix), (entry, value) -> {
            found.value = value;
            return false;
        });
        return found.value;
    }

    private static final class Found {
        byte @Nullable [] value;
    }

    private static byte[] prefix(Table table, byte[] key) {
        byte[] prefix = new byte[1 + key.length];
        prefix[0] = table == Table.ACCOUNTS ? ACCOUNT : SLOT;
        System.arraycopy(key, 0, prefix, 1, key.length);
        return prefix;
    }

    /** Records the changes of one block. */
    static final class Recorder {
        private static final int FIRST_CAPACITY_BYTES = 1024;

        private final long block;
        private final Writes writes;
        private ByteBuffer keys = ByteBuffer.allocate(FIRST_CAPACITY_BYTES);

        Recorder(long block, Writes writes) {
            this.block = block;
            this.writes = writes;
        }

        /** Sets a value, or removes it if {@code after} is null, and records the previous one. */
        void change(Table table, byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
            byte[] prefix = prefix(table, key);
            writes.put(Table.HISTORY, Keys.join(prefix, Keys.of(block)), before == null ? NOTHING : before);
            if (keys.remaining() < prefix.length) {
                keys = ByteBuffer.allocate(2 * keys.capacity()).put(keys.flip());
            }
            keys.put(prefix);
            if (after == null) {
                writes.remove(table, key);
            } else {
                writes.put(table, key, after);
            }
        }

        void finish() {
            writes.put(Table.CHANGES, Keys.of(block), Arrays.copyOf(keys.array(), keys.position()));
        }
    }

    /** Receives a changed key and its previous value, which is empty if the key was absent. */
    interface Undo {
        void restore(Table table, byte[] key, byte[] before);
    }

    /** Visits every key that the block changed. */
    static void visit(Reading reading, long block, Undo undo) {
        byte[] keys = reading.get(Table.CHANGES, Keys.of(block));
        if (keys == null) {
            throw new IllegalStateException("the store does not know what block " + block + " changed");
        }
        for (int at = 0; at < keys.length; ) {
            boolean isAccount = keys[at] == ACCOUNT;
            int end = at + 1 + (isAccount ? StoredWorld.ACCOUNT_KEY_BYTES : StoredWorld.SLOT_KEY_BYTES);
            byte[] prefix = Arrays.copyOfRange(keys, at, end);
            byte[] before = reading.get(Table.HISTORY, Keys.join(prefix, Keys.of(block)));
            if (before == null) {
                throw new IllegalStateException("the store has lost an undo entry of block " + block);
            }
            undo.restore(
                    isAccount ? Table.ACCOUNTS : Table.STORAGE, Arrays.copyOfRange(prefix, 1, prefix.length), before);
            at = end;
        }
    }

    /** Deletes a block's undo entries, after which the states before it cannot be read. */
    public static void forget(Reading reading, long block, Writes writes) {
        visit(
                reading,
                block,
                (table, key, before) -> writes.remove(Table.HISTORY, Keys.join(prefix(table, key), Keys.of(block))));
        writes.remove(Table.CHANGES, Keys.of(block));
    }
}
