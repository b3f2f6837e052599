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
 * Brings in the content of a clone or a restored volume: whatever its user touches first, and meanwhile all the rest. An extent with anything in it has been
 * filled, so there is no progress to keep or to lose; for that, nothing is erased before the end.
 */
final class Filling {
    private static final Logger LOG = LoggerFactory.getLogger(Filling.class);
    private static final Geometry GEOMETRY = Geometry.STANDARD;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final CompletableFuture<Boolean> THERE = CompletableFuture.completedFuture(true);

    private final Tenure tenure;
    private final Caller source;
    private final BitSet filled = new BitSet();
    private final Map<Integer, CompletableFuture<Boolean>> fetching = new HashMap<>();
    private CompletableFuture<Boolean> background = THERE;
    private String lastFailure = "";

    Filling(Tenure tenure, Neighbourhood around, String volume) {
        this.tenure = tenure;
        source = new Caller(around.transport(), () -> around.catalog().latest(around.controller()), volume, PATIENCE);
    }

    /** Completes in the tenure's thread when the extent may be used. */
    CompletableFuture<Boolean> of(int extent) {
        if (!tenure.volume().filling() || filled.get(extent)) {
            return THERE;
        }
        fetching.values().removeIf(CompletableFuture::isDone);
        return fetching.computeIfAbsent(
                extent,
                _ -> isEmpty(extent)
                        .thenCompose(empty -> empty ? fetch(extent) : THERE)
                        .thenApply(_ -> {
                            filled.set(extent);
                            return true;
                        }));
    }

    void proceed(Head head) {
        if (head.volume().filling() && background.isDone()) {
            next(head);
        }
    }

    private void next(Head head) {
        int extent = filled.nextClearBit(0);
        if (extent >= GEOMETRY.extentsIn(head.volume().sizeBytes())) {
            head.noteFilled();
        } else if (tenure.volume().filling()) {
            background = of(extent)
                    .thenApplyAsync(
                            done -> {
                                next(head);
                                return done;
                            },
                            tenure.loop);
        }
    }

    private CompletableFuture<Boolean> isEmpty(int extent) {
        AtomicBoolean empty = new AtomicBoolean();
        return tenure.perform((head, done) -> head.read(
                        GEOMETRY.firstBlockOf(extent),
                        GEOMETRY.extentBlocks(),
                        blocks -> {
                            empty.set(Blocks.digest(blocks.seals()) == Blocks.EMPTY);
                            return true;
                        },
                        done))
                .thenApply(found -> found && empty.get());
    }

    /** The source answers with the extent, or with the next one that is not empty. It is asked for as long as it takes. */
    private CompletableFuture<Boolean> fetch(int extent) {
        if (tenure.ended.isDone()) {
            return CompletableFuture.failedFuture(tenure.ended.resultNow());
        }
        return source.ask(out -> out.writeInt(extent), CopyCodec::readAnswer)
                .exceptionally(failure -> new Answer.Failed(String.valueOf(failure.getMessage())))
                .thenComposeAsync(
                        answer -> switch (answer) {
                            case Answer.Data(Blocks blocks) -> tenure.write(GEOMETRY.firstBlockOf(extent), blocks);
                            case Answer.Verified(int next) -> {
                                filled.set(extent, next);
                                yield THERE;
                            }
                            default -> later(extent, answer.toString());
                        },
                        tenure.loop);
    }

    private CompletableFuture<Boolean> later(int extent, String failure) {
        if (!failure.equals(lastFailure)) {
            lastFailure = failure;
            LOG.warn("event=filling-waits volume={} cause=\"{}\"", tenure.claim.volume(), failure);
        }
        Executor pause = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, tenure.loop);
        return THERE.thenComposeAsync(_ -> fetch(extent), pause);
    }

    void close() {
        source.close();
    }
}
