// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.core.JacksonException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only log of route changes, one JSON object per line. Only the last line can be truncated by a crash. Not
 * thread-safe. An existing file must be read or cleared before the first append.
 */
final class RouteJournal {
    private static final Logger LOG = LoggerFactory.getLogger(RouteJournal.class);

    private final Path file;
    private long sizeBytes;

    RouteJournal(Path file) {
        this.file = file;
    }

    /** Returns the changes up to the first damaged line. */
    List<SavedRoutes> read() throws IOException {
        List<SavedRoutes> changes = new ArrayList<>();
        if (!Files.exists(file)) {
            return changes;
        }
        sizeBytes = Files.size(file);
        boolean cut = sizeBytes > 0 && !endsWithLine();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                changes.add(Json.standard().readValue(line, SavedRoutes.class));
            }
        } catch (JacksonException e) {
            LOG.warn(
                    "event=routes-journal-cut file={} changes={} cause=\"{}\"",
                    file,
                    changes.size(),
                    e.getOriginalMessage());
            cut = true;
        }
        // Never append after a partial line: force the next save to be a full snapshot.
        sizeBytes = cut ? Long.MAX_VALUE : sizeBytes;
        return changes;
    }

    private boolean endsWithLine() throws IOException {
        ByteBuffer last = ByteBuffer.allocate(1);
        try (FileChannel channel = FileChannel.open(file)) {
            channel.read(last, channel.size() - 1);
        }
        return last.get(0) == '\n';
    }

    /** Appends a line and syncs it to disk. */
    void append(SavedRoutes change) throws IOException {
        byte[] json = Json.standard().writeValueAsBytes(change);
        ByteBuffer line =
                ByteBuffer.allocate(json.length + 1).put(json).put((byte) '\n').flip();
        try (FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND),
                PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY))) {
            while (line.hasRemaining()) {
                channel.write(line);
            }
            channel.force(false);
            sizeBytes = channel.size();
        }
    }

    void clear() throws IOException {
        Files.deleteIfExists(file);
        sizeBytes = 0;
    }

    long sizeBytes() {
        return sizeBytes;
    }
}
