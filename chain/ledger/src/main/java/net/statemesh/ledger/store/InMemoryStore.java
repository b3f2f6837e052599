// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.store;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A store for tests and simulations. It is not thread-safe, and {@link #pin} copies everything. */
public final class InMemoryStore implements KeyValueStore, Pinned {
    private final Map<Table, NavigableMap<byte[], byte[]>> tables = new EnumMap<>(Table.class);

    public InMemoryStore() {
        for (Table table : Table.values()) {
            tables.put(table, new TreeMap<>(Arrays::compareUnsigned));
        }
    }

    private NavigableMap<byte[], byte[]> table(Table table) {
        NavigableMap<byte[], byte[]> found = tables.get(table);
        if (found == null) {
            throw new IllegalStateException(table + " is missing");
        }
        return found;
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return table(table).get(key);
    }

    @Override
    public void scan(Table table, byte[] from, byte @Nullable [] to, Visitor visitor) {
        NavigableMap<byte[], byte[]> tail = table(table).tailMap(from, true);
        for (Map.Entry<byte[], byte[]> entry : (to == null ? tail : tail.headMap(to, false)).entrySet()) {
            if (!visitor.visit(entry.getKey(), entry.getValue())) {
                return;
            }
        }
    }

    @Override
    public void write(Writes writes, Durability durability) {
        for (Writes.Write write : writes.all()) {
            byte[] value = write.value();
            if (value == null) {
                table(write.table()).remove(write.key());
            } else {
                table(write.table()).put(write.key(), value);
            }
        }
    }

    @Override
    public Pinned pin() {
        return copy();
    }

    public InMemoryStore copy() {
        InMemoryStore copy = new InMemoryStore();
        tables.forEach((table, entries) -> copy.table(table).putAll(entries));
        return copy;
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
