// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.database;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import net.statemesh.files.metadata.Overlay;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;

/**
 * Durable records, with a journal of the changed keys that the next backup needs. One thread changes records; any
 * thread may take a snapshot or trim the journal.
 */
public interface RecordStore {
    /** The records at one moment. */
    interface Snapshot extends Records {
        /** Returns the number of the last journal entry, or 0 if the journal is empty. */
        long journalEnd();

        /** Visits the present state of each key in the journal. */
        void forEachChange(Consumer<Row> visitor);
    }

    /**
     * Runs {@code work} and then stores its changes atomically and durably. After an exception, they may or may not be
     * stored.
     */
    void update(Consumer<Overlay> work);

    /**
     * Fills an empty store in one transaction, without journal entries. The work passes batches of changes to its
     * argument.
     */
    void load(Consumer<Consumer<List<Row>>> work);

    <T> T snapshot(Function<Snapshot, T> work);

    /** Drops the journal entries up to and including this one. */
    void trimJournal(long end);
}
