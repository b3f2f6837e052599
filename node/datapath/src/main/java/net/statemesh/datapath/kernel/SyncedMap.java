// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.datapath.changes.Delta;
import net.statemesh.datapath.changes.WantedEntries;

/** A map with entries for the whole zone, of which only the changed ones are written. It is not thread-safe. */
final class SyncedMap {
    private final KernelMap map;
    private final WantedEntries<ByteBuffer, ByteBuffer> wanted;

    SyncedMap(KernelMap map) {
        this.map = map;
        wanted = new WantedEntries<>(map.present().keySet());
    }

    /**
     * Records an update without writing it. Every update must be recorded before any map is written, because a write
     * can fail.
     */
    <T> void record(Delta<T> update, Function<T, Map<ByteBuffer, ByteBuffer>> entries) {
        update.added().forEach(source -> wanted.add(entries.apply(source)));
        update.removed().forEach(source -> wanted.remove(entries.apply(source)));
    }

    Optional<ByteBuffer> get(ByteBuffer key) {
        return wanted.get(key);
    }

    void putChanged() {
        map.put(wanted.changed());
    }

    /** Call it only after {@link #putChanged} has succeeded. */
    void removeObsolete() {
        wanted.obsolete().forEach(map::forget);
        wanted.markWritten();
    }
}
