// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;
import org.jspecify.annotations.Nullable;

/** Changes that are visible on top of other records, but not yet applied to them. */
public final class Overlay implements Records {
    private final Records base;
    private final NavigableMap<Bytes, Row> changes = new TreeMap<>();

    public Overlay(Records base) {
        this.base = base;
    }

    @Override
    public @Nullable Bytes get(Bytes key) {
        Row changed = changes.get(key);
        return changed == null ? base.get(key) : changed.value();
    }

    @Override
    public List<Row> scan(Range range, int limit) {
        if (range.from().compareTo(range.to()) >= 0) {
            return List.of();
        }
        Map<Bytes, Row> changed = changes.subMap(range.from(), range.to());
        if (changed.isEmpty()) {
            return base.scan(range, limit);
        }
        // Each change can hide at most one row of the base.
        NavigableMap<Bytes, Row> merged = new TreeMap<>();
        base.scan(range, limit + changed.size()).forEach(row -> merged.put(row.key(), row));
        merged.putAll(changed);
        return merged.values().stream()
                .filter(row -> row.value() != null)
                .limit(limit)
                .toList();
    }

    @Override
    public void prefetch(List<Bytes> keys) {
        base.prefetch(keys);
    }

    public void put(Bytes key, Object value) {
        apply(new Row(key, Cbor.encode(value)));
    }

    public void delete(Bytes key) {
        apply(new Row(key, null));
    }

    public void apply(Row change) {
        changes.put(change.key(), change);
    }

    public Collection<Row> changes() {
        return changes.values();
    }
}
