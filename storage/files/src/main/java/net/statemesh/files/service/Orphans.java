// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.service;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.files.metadata.Contents;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.metadata.Transaction;

/**
 * Removes deleted files that no client has open. Clients open files from their caches without a call, so an orphan stays until every session has
 * reported its open files a full cache lease after the orphan was first seen.
 */
final class Orphans {
    private static final int MAX_WATCHED = 65_536;
    private static final int MAX_FOUND_PER_TICK = 2048;
    private static final int MAX_PURGED_PER_TICK = 512;

    private final Map<Long, Long> firstSeen = new LinkedHashMap<>();
    private final Terms terms;
    private Records.Range unseen = RecordKeys.ORPHANS;

    Orphans(Terms terms) {
        this.terms = terms;
    }

    void purge(Transaction tx, Collection<Session> sessions, long now) {
        if (firstSeen.size() < MAX_WATCHED) {
            List<Row> rows = tx.records().scan(unseen, MAX_FOUND_PER_TICK);
            rows.forEach(row -> firstSeen.putIfAbsent(RecordKeys.number(row.key(), 0), now));
            unseen = rows.size() < MAX_FOUND_PER_TICK
                    ? RecordKeys.ORPHANS
                    : unseen.after(rows.getLast().key());
        }
        long oldestReport =
                sessions.stream().mapToLong(session -> session.reported).min().orElse(now);
        List<Long> closed = firstSeen.entrySet().stream()
                .filter(orphan -> orphan.getValue() + terms.cache().toMillis() < oldestReport)
                .map(Map.Entry::getKey)
                .filter(inode -> sessions.stream().noneMatch(session -> session.open.contains(inode)))
                .limit(MAX_PURGED_PER_TICK)
                .toList();
        for (long inode : closed) {
            if (!Contents.purge(tx, inode)) {
                return; // A large file has used up this tick.
            }
            firstSeen.remove(inode);
        }
    }
}
