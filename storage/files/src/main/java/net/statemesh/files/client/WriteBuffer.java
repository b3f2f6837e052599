// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Extent;

/** The writes to one file that are not committed yet, oldest first. Later pieces overlay earlier ones. */
final class WriteBuffer {
    /** How many recent pieces a write tries to continue. */
    private static final int MERGE_DEPTH = 16;

    record Patch(long offset, Bytes bytes) {}

    /** What the buffer adds to the file's attributes. */
    record Summary(long end, long bytes, long modifiedNanos) {}

    /** Held during a commit, so that the commits of a file keep their order. */
    final ReentrantLock committing = new ReentrantLock();

    final AtomicBoolean isScheduled = new AtomicBoolean();
    final long inode;

    /** The session generation in which the writes were accepted. */
    final long generation;

    private final List<Piece> pieces = new ArrayList<>();
    private long oldestNanos = System.nanoTime();
    private long modifiedNanos;
    private long end;
    private long bytes;
    private long weight;

    WriteBuffer(long inode, long generation) {
        this.inode = inode;
        this.generation = generation;
    }

    /** Returns how much memory the write has added. */
    synchronized long write(long offset, MemorySegment data, long nowNanos) {
        long before = weight;
        for (long done = 0; done < data.byteSize(); ) {
            long start = offset + done;
            long length = Math.min(data.byteSize() - done, Extent.slotStart(start) + Block.MAX_BYTES - start);
            Piece piece = pieceFor(start, start + length);
            weight -= piece.weight();
            bytes -= piece.length;
            piece.put(start, data.asSlice(done, length));
            weight += piece.weight();
            bytes += piece.length;
            done += length;
        }
        end = Math.max(end, offset + data.byteSize());
        modifiedNanos = nowNanos;
        return weight - before;
    }

    private Piece pieceFor(long start, long stop) {
        for (int i = pieces.size() - 1; i >= Math.max(0, pieces.size() - MERGE_DEPTH); i--) {
            Piece piece = pieces.get(i);
            if (piece.start < stop
                    && start <= piece.end()
                    && Extent.slotStart(piece.start) == Extent.slotStart(start)) {
                if (!piece.isFrozen && piece.start <= start) {
                    return piece;
                }
                break;
            }
        }
        pieces.add(new Piece(start));
        weight += pieces.getLast().weight();
        return pieces.getLast();
    }

    synchronized List<Patch> patches(long from, long to) {
        return pieces.stream()
                .filter(piece -> piece.start < to && from < piece.end())
                .map(piece -> {
                    long first = Math.max(from, piece.start);
                    return new Patch(first, new Bytes(Arrays.copyOfRange(piece.data, (int) (first - piece.start), (int)
                            (Math.min(to, piece.end()) - piece.start))));
                })
                .toList();
    }

    synchronized Summary summary() {
        return new Summary(end, bytes, modifiedNanos);
    }

    synchronized int size() {
        return pieces.size();
    }

    synchronized boolean isOlderThan(Duration age) {
        return System.nanoTime() - oldestNanos > age.toNanos();
    }

    /** Returns the pieces to commit. With {@code sparingLast}, a sequential writer can still fill its last slot. */
    synchronized List<Piece> freeze(boolean sparingLast) {
        List<Piece> frozen =
                List.copyOf(pieces.subList(0, sparingLast && pieces.size() > 1 ? pieces.size() - 1 : pieces.size()));
        frozen.forEach(piece -> piece.isFrozen = true);
        oldestNanos = System.nanoTime();
        return frozen;
    }

    /** Drops up to {@code count} of the oldest pieces, and returns the memory that this frees. */
    synchronized long drop(int count) {
        List<Piece> dropped = pieces.subList(0, Math.min(count, pieces.size()));
        long freed = dropped.stream().mapToLong(Piece::weight).sum();
        bytes -= dropped.stream().mapToLong(piece -> piece.length).sum();
        weight -= freed;
        dropped.clear();
        return freed;
    }
}
