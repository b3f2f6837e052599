// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres.plan;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The parameters of a server. They are derived at every start, so they follow a resize. */
public final class Settings {
    private static final long MIB = 1 << 20;

    private Settings() {}

    /** For the server that applications use. */
    public static Map<String, String> serving(long memoryBytes, Space space, String archiveCommand, boolean readOnly) {
        long connections = Math.clamp(memoryBytes / (16 * MIB), 100, 500);
        Map<String, String> settings = common();
        settings.put("max_connections", Long.toString(connections));
        settings.put("shared_buffers", size(memoryBytes / 4));
        settings.put("effective_cache_size", size(memoryBytes * 3 / 4));
        settings.put("work_mem", size(Math.clamp(memoryBytes / 4 / connections, 2 * MIB, 64 * MIB)));
        settings.put("maintenance_work_mem", size(Math.clamp(memoryBytes / 16, 8 * MIB, 1024 * MIB)));
        settings.put("max_wal_size", size(space.maxWalBytes()));
        settings.put("min_wal_size", size(Math.max(2 * Space.SEGMENT_BYTES, space.maxWalBytes() / 4)));
        settings.put("random_page_cost", "1.1");
        // The connections of a lost node would otherwise keep their locks for two hours.
        settings.put("tcp_keepalives_idle", "30");
        settings.put("tcp_keepalives_interval", "10");
        settings.put("tcp_keepalives_count", "3");
        settings.put("archive_mode", "on");
        settings.put("archive_command", archiveCommand);
        settings.put("default_transaction_read_only", Boolean.toString(readOnly));
        return settings;
    }

    /** For a server that only the agent uses, which must fit beside the other one. */
    public static Map<String, String> maintenance() {
        Map<String, String> settings = common();
        settings.put("shared_buffers", "16MB");
        settings.put("max_wal_size", "64MB");
        settings.put("min_wal_size", "32MB");
        // Its folder is either removed or synced as a whole, so replayed WAL need not reach the replicas.
        settings.put("fsync", "off");
        settings.put("wal_init_zero", "off");
        settings.put("autovacuum", "off");
        settings.put("log_min_messages", "fatal");
        // A hot standby would need limits as high as those of the server that wrote the WAL.
        settings.put("hot_standby", "off");
        return settings;
    }

    private static Map<String, String> common() {
        return new TreeMap<>(Map.of(
                "password_encryption", "scram-sha-256",
                "timezone", "UTC",
                "log_timezone", "UTC",
                "log_checkpoints", "off",
                "default_text_search_config", "pg_catalog.english",
                "jit", "off",
                // A container's /dev/shm is too small for parallel queries.
                "dynamic_shared_memory_type", "sysv",
                "recovery_init_sync_method", "syncfs"));
    }

    public static String text(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(entry -> entry.getKey() + " = '" + entry.getValue().replace("'", "''") + "'\n")
                .collect(Collectors.joining());
    }

    private static String size(long bytes) {
        return bytes / MIB + "MB";
    }
}
