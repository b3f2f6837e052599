// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.head.Head;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.wire.Caller;
import net.statemesh.storage.wire.CopyCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the content of a restored volume from the controller: first whatever the application touches, and everything
 * else in the background. An extent that holds any data has been filled, so there is no progress to store or to lose.
 * For that reason nothing is erased until the restore has completed.
 *
 * <p>The background makes passes over the volume, several extents at a time. An extent that cannot be fetched is left
 * for the next pass, so it delays only the reads and writes that need it. Everything runs on the attachment's event
 * loop.
 */
final class Filling {
    private static final Logger LOG = LoggerFactory.getLogger(Filling.class);
    private static final Geometry GEOMETRY = Geometry.STANDARD;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int MAX_BACKGROUND_FETCHES = 16;
    private static final CompletableFuture<Boolean> FILLED = CompletableFuture.completedFuture(true);

    private final VolumeAttachment attachment;
    private final Caller source;
    private final Executor afterDelay;
    private final BitSet filled = new BitSet();
    private final Map<Integer, CompletableFuture<Boolean>> fetching = new HashMap<>();
    private final BitSet inBackground = new BitSet();
    private int backgroundFetches;
    private int cursor;
    private String lastFailure = "";

    Filling(VolumeAttachment attachment, Neighbourhood around, String volume) {
        this.attachment = attachment;
        source = new Caller(around.transport(), () -> around.catalog().latest(around.controller()), volume, TIMEOUT);
        afterDelay = CompletableFuture.delayedExecutor(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS, attachment.loop);
    }

    /** Completes once the extent may be used, and fails only if the attachment ends. */
    CompletableFuture<Boolean> of(int extent) {
        if (isFilled(extent)) {
            return FILLED;
        }
        return attempt(extent)
                .thenCompose(succeeded -> succeeded ? FILLED : FILLED.thenComposeAsync(_ -> of(extent), afterDelay));
    }

    /** Called on each tick while the primary is serving. */
    void proceed(Head head) {
        if (!head.volume().filling()) {
            return;
        }
        if (filled.nextClearBit(0) >= GEOMETRY.extentsIn(head.volume().sizeBytes())) {
            head.noteFilled();
            return;
        }
        if (filled.nextClearBit(cursor) >= extents()) {
            cursor = 0;
        }
        fetchInBackground();
    }

    private void fetchInBackground() {
        while (backgroundFetches < MAX_BACKGROUND_FETCHES
                && attachment.volume().filling()
                && !attachment.ended.isDone()) {
            int extent = filled.nextClearBit(cursor);
            if (extent >= extents()) {
                return;
            }
            cursor = extent + 1;
            if (!inBackground.get(extent)) {
                inBackground.set(extent);
                backgroundFetches++;
                var _ = attempt(extent)
                        .exceptionally(_ -> false)
                        .thenAccept(succeeded -> (succeeded ? attachment.loop : afterDelay).execute(() -> {
                            inBackground.clear(extent);
                            backgroundFetches--;
                            fetchInBackground();
                        }));
            }
        }
    }

    private int extents() {
        return GEOMETRY.extentsIn(attachment.volume().sizeBytes());
    }

    private boolean isFilled(int extent) {
        return !attachment.volume().filling() || filled.get(extent);
    }

    /**
     * Whether the extent is filled after one request. Callers share a request, so that no late response overwrites what
     * the application has written.
     */
    private CompletableFuture<Boolean> attempt(int extent) {
        fetching.values().removeIf(CompletableFuture::isDone);
        return fetching.computeIfAbsent(
                extent,
                _ -> isEmpty(extent)
                        .thenCompose(empty -> empty ? fetch(extent) : FILLED)
                        .thenApply(succeeded -> {
                            if (succeeded) {
                                filled.set(extent);
                            }
                            return succeeded;
                        }));
    }

    private CompletableFuture<Boolean> isEmpty(int extent) {
        AtomicBoolean empty = new AtomicBoolean();
        return attachment
                .perform((head, done) -> head.read(
                        GEOMETRY.firstBlockOf(extent),
                        GEOMETRY.extentBlocks(),
                        blocks -> {
                            empty.set(Blocks.digest(blocks.seals()) == Blocks.EMPTY);
                            return true;
                        },
                        done))
                .thenApply(found -> found && empty.get());
    }

    /** The controller responds with the extent, or with the number of the next extent that has data. */
    private CompletableFuture<Boolean> fetch(int extent) {
        if (attachment.ended.isDone()) {
            return CompletableFuture.failedFuture(attachment.ended.resultNow());
        }
        return source.ask(out -> out.writeInt(extent), CopyCodec::readAnswer)
                .exceptionally(failure -> new Answer.Failed(String.valueOf(failure.getMessage())))
                .thenComposeAsync(
                        answer -> switch (answer) {
                            case Answer.Data(Blocks blocks) -> attachment.write(GEOMETRY.firstBlockOf(extent), blocks);
                            case Answer.Verified(int next) -> {
                                filled.set(extent, next);
                                yield FILLED;
                            }
                            default -> failed(answer.toString());
                        },
                        attachment.loop);
    }

    private CompletableFuture<Boolean> failed(String failure) {
        if (!failure.equals(lastFailure)) {
            lastFailure = failure;
            LOG.warn("event=filling-waits volume={} cause=\"{}\"", attachment.claim.volume(), failure);
        }
        return CompletableFuture.completedFuture(false);
    }

    void close() {
        source.close();
    }
}
