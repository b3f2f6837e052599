// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.metadata.Overlay;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.model.Bytes;
import org.jspecify.annotations.Nullable;

/** Stands in for PostgreSQL. Each update makes a new copy, so a snapshot is a reference. */
final class MemoryRecords implements RecordStore {
    private volatile State state = new State(new TreeMap<>(), new TreeMap<>());
    private long lastNumber;

    /** The journal has the number of each key's last change. */
    private record State(NavigableMap<Bytes, Row> rows, NavigableMap<Bytes, Long> journal) implements Snapshot {
        @Override
        public @Nullable Bytes get(Bytes key) {
            Row row = rows.get(key);
            return row == null ? null : row.value();
        }

        @Override
        public List<Row> scan(Range range, int limit) {
            return rows.tailMap(range.from()).values().stream()
                    .takeWhile(row -> row.key().compareTo(range.to()) < 0)
                    .limit(limit)
                    .toList();
        }

        @Override
        public long journalEnd() {
            return journal.values().stream().max(Long::compare).orElse(0L);
        }

        @Override
        public void forEachChange(Consumer<Row> visitor) {
            journal.keySet().forEach(key -> visitor.accept(new Row(key, get(key))));
        }
    }

    @Override
    public void update(Consumer<Overlay> work) {
        Overlay overlay = new Overlay(state);
        work.accept(overlay);
        store(overlay.changes(), true);
    }

    @Override
    public void load(Consumer<Consumer<List<Row>>> work) {
        List<Row> all = new ArrayList<>();
        work.accept(all::addAll);
        store(all, false);
    }

    private synchronized void store(Collection<Row> changes, boolean isJournaled) {
        if (changes.isEmpty()) {
            return;
        }
        State next = new State(new TreeMap<>(state.rows()), new TreeMap<>(state.journal()));
        for (Row row : changes) {
            next.rows().compute(row.key(), (_, _) -> row.value() == null ? null : row);
            if (isJournaled && RecordKeys.isBackedUp(row.key())) {
                next.journal().put(row.key(), ++lastNumber);
            }
        }
        state = next;
    }

    @Override
    public <T> T snapshot(Function<Snapshot, T> work) {
        return work.apply(state);
    }

    @Override
    public synchronized void trimJournal(long end) {
        NavigableMap<Bytes, Long> journal = new TreeMap<>(state.journal());
        journal.values().removeIf(number -> number <= end);
        state = new State(state.rows(), journal);
    }
}
