// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;

/** Writes one folder of the log: a file of records for each project, and the period for which they are complete. */
final class Segment {
    static final String RECORDS = ".log";
    static final String DISCARDED = ".discarded";
    static final byte OPENED = 1;
    static final byte CLOSED = 2;

    /** The kind, the milliseconds since the segment began, and the connection. */
    static final int RECORD_BYTES = 1 + Integer.BYTES + Translation.BYTES;

    private static final int VERSION = 1;
    private static final String COVERAGE = "coverage.json";
    private static final int MAX_LOSSES = 64;

    record Period(long fromMillis, long toMillis) {
        boolean overlaps(Period other) {
            return fromMillis <= other.toMillis && other.fromMillis <= toMillis;
        }
    }

    record Coverage(int version, Period period, List<Period> losses) {
        /** A segment that is damaged or has another version covers nothing. */
        static Optional<Coverage> read(Path segment) {
            try {
                return Optional.ofNullable(Json.standard()
                                .readValue(segment.resolve(COVERAGE).toFile(), Coverage.class))
                        .filter(read -> read.version == VERSION && read.period != null && read.losses != null);
            } catch (IOException _) {
                return Optional.empty();
            }
        }
    }

    final Path folder;
    final long fromMillis;
    private final Map<String, ByteArrayOutputStream> pending = new HashMap<>();
    private final Set<Path> unsynced = new HashSet<>();
    private final List<Period> losses = new ArrayList<>();

    Segment(Path log, long fromMillis) throws IOException {
        this.fromMillis = fromMillis;
        folder = Files.createTempDirectory(Files.createDirectories(log), fromMillis + "-");
        commit(fromMillis);
    }

    static String projectOf(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.lastIndexOf('.'));
    }

    void add(String project, byte kind, long millis, Translation connection) {
        ByteBuffer record = ByteBuffer.allocate(RECORD_BYTES).put(kind).putInt((int) (millis - fromMillis));
        connection.write(record);
        pending.computeIfAbsent(project, _ -> new ByteArrayOutputStream()).writeBytes(record.array());
    }

    void addLoss(long sinceMillis, long toMillis) {
        boolean merges = losses.size() == MAX_LOSSES
                || (!losses.isEmpty() && losses.getLast().toMillis() >= sinceMillis);
        losses.add(new Period(merges ? losses.removeLast().fromMillis() : sinceMillis, toMillis));
    }

    /** Returns the number of bytes written. After a failure, the segment must not be used. */
    long flush() throws IOException {
        long bytes = 0;
        for (Map.Entry<String, ByteArrayOutputStream> records : pending.entrySet()) {
            Path file = folder.resolve(records.getKey() + RECORDS);
            unsynced.add(Files.write(
                    file, records.getValue().toByteArray(), StandardOpenOption.CREATE, StandardOpenOption.APPEND));
            bytes += records.getValue().size();
        }
        pending.clear();
        return bytes;
    }

    /** Syncs the flushed records before it extends the period, so that a power loss leaves a gap that is reported. */
    void commit(long toMillis) throws IOException {
        for (Path file : unsynced) {
            if (Files.exists(file)) {
                AtomicFile.sync(file);
            }
        }
        unsynced.clear();
        AtomicFile.replace(
                folder.resolve(COVERAGE),
                Json.bytes(new Coverage(VERSION, new Period(fromMillis, toMillis), losses)),
                AtomicFile.OWNER_ONLY);
    }
}
