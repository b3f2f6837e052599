// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

/**
 * What a server reports about its replication.
 *
 * @param isStreaming whether it receives the log of a primary
 */
public record ReplicationState(boolean isStandby, boolean isStreaming, int standbys) {
    public boolean isDetached() {
        return isStandby && !isStreaming;
    }

    /** The user needs the role {@code pg_read_all_stats}. */
    public static ReplicationState of(Database database) {
        return database.read(sql -> sql.first(
                        """
                        select pg_is_in_recovery(), exists (select from pg_stat_wal_receiver where status = 'streaming'),
                          (select count(*) from pg_stat_replication where state = 'streaming')
                        """, row -> new ReplicationState(row.getBoolean(1), row.getBoolean(2), row.getInt(3)))
                .orElseThrow());
    }
}
