// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;

/**
 * Joins the parts of a sequential stream into whole extents, which a replica writes once instead of through its
 * journal. The kernel splits a stream at other boundaries than those of extents. A write completes only when its data
 * is durable, so waiting here risks nothing. This class is not thread-safe.
 */
final class WriteCombiner {
    /** The number of streams that are joined at the same time. */
    static final int MAX_WAITING = 8;

    /** Writes blocks within one extent durably. */
    @FunctionalInterface
    interface Target {
        CompletableFuture<Boolean> write(long firstBlock, Blocks blocks);
    }

    /** The beginning of an extent. */
    private static final class Prefix {
        final List<Blocks> parts = new ArrayList<>();
        final CompletableFuture<Boolean> written = new CompletableFuture<>();
        int blocks;
    }

    private final Geometry geometry;
    private final Target target;
    private final Executor afterTurn;
    private final Executor afterTimeout;
    private final Map<Integer, Prefix> waiting = new LinkedHashMap<>();
    private int bulkWritesInFlight;

    /**
     * @param afterTurn runs a task once the requests that have already arrived are read
     * @param afterTimeout runs a task after the longest time that a write may wait
     */
    WriteCombiner(Geometry geometry, Target target, Executor afterTurn, Executor afterTimeout) {
        this.geometry = geometry;
        this.target = target;
        this.afterTurn = afterTurn;
        this.afterTimeout = afterTimeout;
    }

    /**
     * Writes blocks within one extent.
     *
     * @param isBulk whether they belong to a large request; other writes never wait
     */
    CompletableFuture<Boolean> write(long firstBlock, Blocks blocks, boolean isBulk) {
        int extent = geometry.extentOf(firstBlock);
        long within = firstBlock - geometry.firstBlockOf(extent);
        Prefix prefix = waiting.get(extent);
        if (prefix != null && isBulk && within == prefix.blocks) {
            return append(extent, prefix, blocks);
        }
        if (prefix != null) {
            release(extent, prefix); // Writes to the same block keep their order.
        }
        if (!isBulk) {
            return target.write(firstBlock, blocks);
        }
        boolean canGrow = within == 0 && blocks.count() < geometry.extentBlocks();
        return canGrow && waiting.size() < MAX_WAITING
                ? append(extent, begin(extent), blocks)
                : send(firstBlock, blocks);
    }

    /** Sends all waiting writes, so that a change that bypasses this class comes after them. */
    void releaseAll() {
        new LinkedHashMap<>(waiting).forEach(this::release);
    }

    private Prefix begin(int extent) {
        Prefix prefix = new Prefix();
        waiting.put(extent, prefix);
        afterTurn.execute(this::releaseIfIdle);
        afterTimeout.execute(() -> release(extent, prefix));
        return prefix;
    }

    private CompletableFuture<Boolean> append(int extent, Prefix prefix, Blocks blocks) {
        prefix.parts.add(blocks);
        prefix.blocks += blocks.count();
        if (prefix.blocks == geometry.extentBlocks()) {
            release(extent, prefix);
        }
        return prefix.written;
    }

    /** If no bulk write is in flight, the writer may be waiting for these very parts. */
    private void releaseIfIdle() {
        if (bulkWritesInFlight == 0) {
            releaseAll();
        }
    }

    private void release(int extent, Prefix prefix) {
        if (waiting.remove(extent, prefix)) {
            Blocks joined = Blocks.join(prefix.parts);
            prefix.parts.clear(); // The timeout still refers to the prefix.
            var _ = send(geometry.firstBlockOf(extent), joined).whenComplete((result, failure) -> {
                if (failure == null) {
                    prefix.written.complete(result);
                } else {
                    prefix.written.completeExceptionally(failure);
                }
            });
        }
    }

    private CompletableFuture<Boolean> send(long firstBlock, Blocks blocks) {
        bulkWritesInFlight++;
        return target.write(firstBlock, blocks).whenComplete((_, _) -> {
            if (--bulkWritesInFlight == 0 && !waiting.isEmpty()) {
                afterTurn.execute(this::releaseIfIdle);
            }
        });
    }
}
