// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.databases.postgres.plan.ArchiveState;
import net.statemesh.databases.postgres.plan.Coverage;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link ArchiveState} on the volume, and records every gap before it arises. */
final class ArchiveLog {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveLog.class);
    private static final String FILE = "archive.json";
    private static final String LAST_MARK = "last-mark";
    private static final String READY = ".ready";

    private final Volume volume;
    private volatile ArchiveState state = ArchiveState.NEW;

    ArchiveLog(Volume volume) throws IOException {
        this.volume = volume;
        Optional<String> stored = volume.read(FILE);
        try {
            if (stored.isPresent()) {
                state = Json.tolerant().readValue(stored.get(), ArchiveState.class);
            }
        } catch (JsonProcessingException _) {
            LOG.warn("{} is damaged, so the recoverable range starts again with a new backup.", FILE);
        }
    }

    ArchiveState state() {
        return state;
    }

    synchronized void update(UnaryOperator<ArchiveState> change) throws IOException {
        ArchiveState next = change.apply(state);
        if (!next.equals(state)) {
            volume.write(FILE, Json.text(next));
            state = next;
        }
    }

    /** The volume learns of each mark before the bucket does. */
    void noteMark(long timeMillis) throws IOException {
        volume.write(LAST_MARK, Long.toString(Math.max(timeMillis, lastMarkMillis())));
    }

    /** Fails for a volume that was set back, whose new history must not replace the archived one. */
    void requireNotBehind(Coverage published) throws IOException {
        if (published.lastMarkMillis() > lastMarkMillis()) {
            throw new IOException("The volume is older than the backups, as after the restore of a snapshot."
                    + " Choose another bucket for the backups, or restore them into a new database.");
        }
    }

    private long lastMarkMillis() throws IOException {
        return Math.max(
                state.coverage().lastMarkMillis(),
                volume.read(LAST_MARK).map(Long::valueOf).orElse(0L));
    }

    /** Returns the names of the WAL segments that wait for the archive. */
    static List<String> queue(Path cluster) throws IOException {
        return FileTree.entries(statusFolder(cluster)).stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.matches("\\p{XDigit}{24}\\.ready"))
                .map(name -> name.replace(READY, ""))
                .toList();
    }

    /**
     * Tells PostgreSQL that segments are archived although they are not. pgBackRest's own limit does not apply while a
     * request hangs, and does not report what it drops.
     */
    void discard(Path cluster, List<String> segments) throws IOException {
        update(current -> current.discarded(System.currentTimeMillis()));
        for (String segment : segments) {
            try {
                Files.move(
                        statusFolder(cluster).resolve(segment + READY),
                        doneFile(cluster, segment),
                        StandardCopyOption.REPLACE_EXISTING);
            } catch (NoSuchFileException _) {
                // The segment was archived meanwhile.
            }
        }
    }

    /** The file exists from when a segment leaves the queue until PostgreSQL reuses the segment. */
    static Path doneFile(Path cluster, String segment) {
        return statusFolder(cluster).resolve(segment + ".done");
    }

    static Path statusFolder(Path cluster) {
        return cluster.resolve("pg_wal/archive_status");
    }
}
