// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.databases.postgres.plan.Coverage;
import net.statemesh.databases.postgres.plan.Space;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the written part of the unfinished WAL segment in the bucket. pgBackRest takes only finished segments, and to
 * finish one early, PostgreSQL writes zeros up to its 16 MiB while commits wait.
 *
 * <p>Each span of the coverage has its own numbered chunks, which the next segment overwrites once this one is archived.
 * A chunk begins with the name of its segment.
 */
final class WalTail {
    private static final Logger LOG = LoggerFactory.getLogger(WalTail.class);
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int CHUNKS = (int) (Space.SEGMENT_BYTES / CHUNK_BYTES);
    private static final int NAME_BYTES = 24;

    /** The first bytes of a segment. */
    record Prefix(String segment, int bytes) {}

    private final ArchiveObjects bucket;
    private final TailCipher cipher;
    private long uploadedSpan;
    private Prefix uploaded = new Prefix("", 0);

    WalTail(ArchiveObjects bucket, String passphrase) {
        this.bucket = bucket;
        cipher = new TailCipher(passphrase);
    }

    /**
     * Uploads the chunks that have grown, unless the segment has left the queue. One thread calls it.
     *
     * @param flushed it must be on the volume, and all earlier segments of the span must be archived
     */
    void upload(Coverage.Span span, Path cluster, Prefix flushed, Duration timeout)
            throws IOException, InterruptedException {
        if (span.fromMillis() != uploadedSpan || !flushed.segment().equals(uploaded.segment())) {
            uploadedSpan = span.fromMillis();
            uploaded = new Prefix(flushed.segment(), 0);
        }
        while (uploaded.bytes() < flushed.bytes()) {
            int index = uploaded.bytes() / CHUNK_BYTES;
            Prefix next = new Prefix(flushed.segment(), Math.min(flushed.bytes(), (index + 1) * CHUNK_BYTES));
            Optional<byte[]> chunk = read(cluster, next, index * CHUNK_BYTES);
            if (chunk.isEmpty()) {
                return;
            }
            bucket.put(name(span, index), cipher.seal(name(span, index), chunk.get()), timeout);
            uploaded = next;
        }
    }

    private static Optional<byte[]> read(Path cluster, Prefix prefix, int start) throws IOException {
        Path file = fileOf(cluster, prefix.segment());
        ByteBuffer chunk = ByteBuffer.allocate(NAME_BYTES + prefix.bytes() - start)
                .put(prefix.segment().getBytes(StandardCharsets.US_ASCII));
        try (FileChannel in = FileChannel.open(file).position(start)) {
            while (chunk.hasRemaining()) {
                if (in.read(chunk) < 0) {
                    throw new IOException(file + " is shorter than its WAL.");
                }
            }
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        // PostgreSQL renames a segment that has left the queue, and writes later WAL into it.
        boolean isNeeded = Files.notExists(ArchiveLog.doneFile(cluster, prefix.segment())) && Files.exists(file);
        return isNeeded ? Optional.of(chunk.array()) : Optional.empty();
    }

    /**
     * Puts the tail where a recovery looks for a segment that the archive lacks. If the source overwrites chunks
     * meanwhile, the archive has their segment before the recovery starts.
     */
    void download(Coverage.Span span, Path cluster) throws IOException, InterruptedException {
        Optional<byte[]> chunk = fetch(span, 0);
        if (chunk.isEmpty()) {
            return;
        }
        String segment = segmentOf(chunk.get());
        // The restored database must not upload its source's segment.
        Files.createDirectories(ArchiveLog.statusFolder(cluster));
        Files.writeString(ArchiveLog.doneFile(cluster, segment), "");
        try (RandomAccessFile out =
                new RandomAccessFile(fileOf(cluster, segment).toFile(), "rw")) {
            out.setLength(Space.SEGMENT_BYTES);
            for (int next = 1; chunk.isPresent(); next++) {
                int bytes = chunk.get().length - NAME_BYTES;
                out.write(chunk.get(), NAME_BYTES, bytes);
                chunk = bytes == CHUNK_BYTES && next < CHUNKS
                        ? fetch(span, next).filter(found -> segmentOf(found).equals(segment))
                        : Optional.empty();
            }
        }
    }

    /** Removes the tail of a span that has ended. The first chunk goes last, so that the next call finishes after a failure. */
    void remove(Coverage.Span span) throws InterruptedException {
        try {
            if (bucket.get(name(span, 0)).isPresent()) {
                for (int index = CHUNKS - 1; index >= 0; index--) {
                    bucket.delete(name(span, index));
                }
            }
        } catch (IOException e) {
            LOG.warn("Expired WAL stays in the bucket until the next backup. {}", e.getMessage());
        }
    }

    private Optional<byte[]> fetch(Coverage.Span span, int index) throws IOException, InterruptedException {
        Optional<byte[]> sealed = bucket.get(name(span, index));
        return sealed.isEmpty() ? sealed : Optional.of(cipher.open(name(span, index), sealed.get()));
    }

    private static String segmentOf(byte[] chunk) {
        return new String(chunk, 0, NAME_BYTES, StandardCharsets.US_ASCII);
    }

    private static Path fileOf(Path cluster, String segment) {
        return cluster.resolve("pg_wal").resolve(segment);
    }

    private static String name(Coverage.Span span, int index) {
        return "wal-tail-1/" + span.fromMillis() + "/" + index;
    }
}
