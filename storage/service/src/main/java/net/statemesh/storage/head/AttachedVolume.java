// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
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
 * The plaintext view of an attached volume. It checks no ranges: callers pass whole blocks, and keep writes, trims and
 * zeroes within {@link #sizeBytes}. Reads may go past the end, and return zeros there.
 *
 * <p>All I/O must start on {@link #loop}, completes there, and has no timeout. {@link #awaitReady} and {@link #close}
 * block, and must run elsewhere.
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

    private final VolumeAttachment attachment;
    private final VolumeKey key;
    private final WriteCombiner combiner;

    AttachedVolume(VolumeAttachment attachment, VolumeKey key) {
        this.attachment = attachment;
        this.key = key;
        combiner = new WriteCombiner(GEOMETRY, attachment::write, attachment.loop, task -> {
            var _ = attachment.loop.schedule(task, MAX_BULK_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        });
    }

    /**
     * Waits until the volume is ready, which I/O and {@link #sizeBytes} require. On failure, closes it and throws the
     * reason.
     */
    public AttachedVolume awaitReady(Duration patience) throws IOException, InterruptedException {
        try {
            attachment.ready.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            return this;
        } catch (TimeoutException | ExecutionException _) {
            attachment.end(obstacle());
            throw attachment.ended.join();
        }
    }

    /** Runs {@code work} when the volume is ready, unless it closes first. */
    public void whenReady(Runnable work) {
        var _ = attachment.ready.thenRun(work);
    }

    /** Sets the action that runs before each snapshot. It may block and write to the volume. */
    public void beforeSnapshots(Runnable flush) {
        attachment.beforeSnapshots(flush);
    }

    /** Returns why it is not ready. The text completes "the volume …". */
    public String obstacle() {
        return attachment.obstacle();
    }

    public EventLoop loop() {
        return attachment.loop;
    }

    public long sizeBytes() {
        return attachment.volume().sizeBytes();
    }

    /** Returns whether the attachment has ended, for example by a close, deletion or takeover. */
    public boolean hasEnded() {
        return attachment.ended.isDone();
    }

    public CompletableFuture<byte[]> read(long offset, int length) {
        byte[] clear = new byte[length];
        return inExtents(
                        offset,
                        length,
                        (first, count, from) -> attachment.perform((head, done) ->
                                head.read(first, count, blocks -> key.open(first, blocks, clear, from), done)))
                .thenApply(_ -> clear);
    }

    public CompletableFuture<?> write(long offset, byte[] clear) {
        return write(offset, ByteBuffer.wrap(clear));
    }

    /** Writes the buffer's remaining bytes, which must not change until the write completes. */
    public CompletableFuture<?> write(long offset, ByteBuffer buffer) {
        ByteBuffer clear = buffer.slice();
        boolean isBulk = clear.remaining() >= MIN_BULK_BYTES;
        return inExtents(
                offset,
                clear.remaining(),
                (first, count, from) -> combiner.write(first, key.seal(first, clear, from, count), isBulk));
    }

    /** Frees up to 4 GiB, whose content becomes undefined. Does nothing during a restore. */
    public CompletableFuture<?> trim(long offset, long length) {
        return attachment.volume().filling() ? CompletableFuture.completedFuture(true) : zero(offset, length);
    }

    /** Zeroes up to 4 GiB. */
    public CompletableFuture<?> zero(long offset, long length) {
        if (!attachment.volume().filling()) {
            combiner.releaseAll();
            return attachment.perform((head, done) ->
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
            pieces.add(attachment
                    .filling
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
        attachment.end("was detached");
        var _ = attachment.ended.join();
    }
}
