// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import net.statemesh.metering.evidence.Evidence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's latest signed records, one file each. Reading removes nothing, so a restored billing service can read them
 * again. A full queue drops the oldest, even if unread. Not thread-safe.
 */
final class RecordQueue {
    private static final Logger LOG = LoggerFactory.getLogger(RecordQueue.class);

    private final Path folder;
    private final int capacity;
    private final NavigableSet<Long> sequences = new TreeSet<>();

    RecordQueue(Path folder, int capacity) throws IOException {
        this.folder = folder;
        this.capacity = capacity;
        AtomicFile.makeFolder(folder);
        AtomicFile.removeDrafts(folder);
        try (Stream<Path> files = Files.list(folder)) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9]{1,18}"))
                    .map(Long::valueOf)
                    .forEach(sequences::add);
        }
    }

    /** Sequence numbers follow the clock, so that they still increase after the folder is lost. */
    long nextSequence(long nowMillis) {
        return sequences.isEmpty() ? nowMillis : Math.max(nowMillis, sequences.last() + 1);
    }

    void add(Evidence record) throws IOException {
        while (sequences.size() >= capacity) {
            Files.deleteIfExists(file(sequences.removeFirst()));
        }
        AtomicFile.write(file(record.sequence()), Json.standard().writeValueAsBytes(record), AtomicFile.OWNER_ONLY);
        sequences.add(record.sequence());
    }

    /** Returns the oldest records after a sequence number, one on each line. */
    byte[] after(long sequence) {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        for (long next : sequences.tailSet(sequence, false).stream()
                .limit(NodeMeter.MAX_PAGE_RECORDS)
                .toList()) {
            try {
                byte[] record = Files.readAllBytes(file(next));
                if (page.size() + record.length >= NodeMeter.MAX_PAGE_BYTES) {
                    break;
                }
                page.writeBytes(record);
                page.write('\n');
            } catch (IOException e) {
                LOG.warn("event=usage-record-unreadable file={}", file(next), e);
            }
        }
        return page.toByteArray();
    }

    private Path file(long sequence) {
        return folder.resolve(Long.toString(sequence));
    }
}
