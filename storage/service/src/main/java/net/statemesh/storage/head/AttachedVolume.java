// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.statemesh.block.store.Geometry;

/**
 * A volume as its user sees it: in the clear. Offsets and lengths are whole blocks. Reads and changes are asked for, and complete, in the thread of
 * {@link #loop}.
 */
public final class AttachedVolume implements AutoCloseable {
    private static final Geometry GEOMETRY = Geometry.STANDARD;
    private static final int BLOCK_BYTES = GEOMETRY.blockBytes();

    /** A write of this size or more may wait for the rest of its extent. */
    private static final int MIN_BULK_BYTES = 256 << 10;

    private static final long MAX_BULK_WAIT_MILLIS = 50;

    @FunctionalInterface
    private interface Piece {
        CompletableFuture<Boolean> of(long firstBlock, int count, int from);
    }

    private final Tenure tenure;
    private final VolumeKey key;
    private final WriteCombiner combiner;

    AttachedVolume(Tenure tenure, VolumeKey key) {
        this.tenure = tenure;
        this.key = key;
        combiner = new WriteCombiner(GEOMETRY, tenure::write, tenure.loop, task -> {
            var _ = tenure.loop.schedule(task, MAX_BULK_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        });
    }

    /** Before anything else. An IOException says why it does not serve; it is closed then. */
    public AttachedVolume awaitReady(Duration patience) throws IOException, InterruptedException {
        try {
            tenure.ready.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return this;
        } catch (TimeoutException | ExecutionException _) {
            tenure.end(obstacle());
            throw tenure.ended.join();
        }
    }

    /** Never for one that ends before. */
    public void whenReady(Runnable work) {
        var _ = tenure.ready.thenRun(work);
    }

    /** It may block, and write to the volume. */
    public void beforeSnapshots(Runnable flush) {
        tenure.beforeSnapshots(flush);
    }

    /** Why it is not ready yet; completes "the volume …". */
    public String obstacle() {
        return tenure.obstacle();
    }

    public EventLoop loop() {
        return tenure.loop;
    }

    public long sizeBytes() {
        return tenure.volume().sizeBytes();
    }

    /** Whether it was closed, deleted, or taken by another user. */
    public boolean hasEnded() {
        return tenure.ended.isDone();
    }

    public CompletableFuture<byte[]> read(long offset, int length) {
        byte[] clear = new byte[length];
        return inExtents(
                        offset,
                        length,
                        (first, count, from) -> tenure.perform((head, done) ->
                                head.read(first, count, blocks -> key.open(first, blocks, clear, from), done)))
                .thenApply(_ -> clear);
    }

    public CompletableFuture<?> write(long offset, byte[] clear) {
        boolean isBulk = clear.length >= MIN_BULK_BYTES;
        return inExtents(
                offset,
                clear.length,
                (first, count, from) -> combiner.write(first, key.seal(first, clear, from, count), isBulk));
    }

    /** Gives the room back if that can be now; the content is undefined afterwards. Up to 4 GiB. */
    public CompletableFuture<?> trim(long offset, long length) {
        return tenure.volume().filling() ? CompletableFuture.completedFuture(true) : zero(offset, length);
    }

    /** Up to 4 GiB. */
    public CompletableFuture<?> zero(long offset, long length) {
        if (!tenure.volume().filling()) {
            combiner.releaseAll();
            return tenure.perform((head, done) ->
                    head.erase(offset / BLOCK_BYTES, (int) (length / BLOCK_BYTES), () -> done.accept(true)));
        }
        int part = (int) Math.min(length, GEOMETRY.extentBytes());
        CompletableFuture<?> first = write(offset, new byte[part]);
        return part == length ? first : first.thenCompose(_ -> zero(offset + part, length - part));
    }

    private CompletableFuture<?> inExtents(long offset, int length, Piece piece) {
        List<CompletableFuture<?>> pieces = new ArrayList<>();
        int done = 0;
        while (done < length) {
            int from = done;
            long first = (offset + from) / BLOCK_BYTES;
            int count = Math.min(GEOMETRY.blocksLeftInExtent(first), (length - from) / BLOCK_BYTES);
            pieces.add(tenure.filling
                    .of(GEOMETRY.extentOf(first))
                    .thenCompose(_ -> piece.of(first, count, from))
                    .thenAccept(wentWell -> {
                        if (!wentWell) {
                            throw new CompletionException(
                                    new IOException("all replicas are damaged at byte " + first * BLOCK_BYTES));
                        }
                    }));
            done += count * BLOCK_BYTES;
        }
        return CompletableFuture.allOf(pieces.toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        tenure.end("was let go");
        var _ = tenure.ended.join();
    }
}
