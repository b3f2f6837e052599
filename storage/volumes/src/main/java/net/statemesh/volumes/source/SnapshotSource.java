// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BiPredicate;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.catalog.VolumeState.Snapshot;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Request;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.wire.Caller;
import net.statemesh.storage.wire.CopyCodec;
import net.statemesh.storage.wire.Transport;

/**
 * Reads a snapshot directly from any in-sync volume replica, without involving the primary. Each read is checked
 * against the digests fetched at construction, and fails over to other replicas. Thread-safe.
 */
public final class SnapshotSource implements Source {
    private static final Geometry GEOMETRY = Geometry.STANDARD;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The same disks serve the application, whose requests queue behind these. */
    private static final int MAX_READS = 4;

    private record Holder(Caller caller, long identity) {}

    private final Snapshot snapshot;
    private final String key;
    private final List<Holder> holders;
    private final long[] digests;
    private final BitSet extents = new BitSet();
    private final Semaphore reads = new Semaphore(MAX_READS, true);
    private volatile int preferred;

    public SnapshotSource(Transport transport, CatalogClient catalog, VolumeState volume, Snapshot snapshot, String key)
            throws IOException, InterruptedException {
        this.snapshot = snapshot;
        this.key = key;
        // A node can pass off a written block as a hole, so unvouched nodes are read only if no other is in sync.
        VolumeState.Copies copies = volume.copies();
        boolean hasVouched = copies.inStep().keySet().stream().anyMatch(copies::isVouched);
        holders = copies.inStep().entrySet().stream()
                .filter(copy -> !hasVouched || copies.isVouched(copy.getKey()))
                .map(copy -> new Holder(
                        new Caller(transport, catalog.endpoint(copy.getKey()), volume.id(), TIMEOUT), copy.getValue()))
                .toList();
        digests = new long[GEOMETRY.extentsIn(snapshot.sizeBytes())];
        try {
            for (int first = 0; first < digests.length; first += Request.MAX_EXTENTS) {
                list(first, Math.min(Request.MAX_EXTENTS, digests.length - first));
            }
        } catch (IOException | InterruptedException e) {
            close();
            throw e;
        }
    }

    private void list(int first, int count) throws IOException, InterruptedException {
        ask(new Request.ListDigests(snapshot.id(), first, count), (holder, answer) -> {
            if (!(answer instanceof Answer.Digests page) || page.identity() != holder.identity) {
                return false;
            }
            for (int i = 0; i < count; i++) {
                digests[first + i] = page.at(i);
                extents.set(first + i, page.at(i) != Blocks.EMPTY);
            }
            return Arrays.stream(page.values()).noneMatch(digest -> digest == Blocks.DAMAGED);
        });
    }

    /** Returns a digest that is the same in all snapshots until the extent is written. */
    public long digest(int extent) {
        return digests[extent];
    }

    @Override
    public long sizeBytes() {
        return snapshot.sizeBytes();
    }

    @Override
    public BitSet extents() {
        return extents;
    }

    @Override
    public byte[] read(int extent) throws IOException, InterruptedException {
        reads.acquire();
        try {
            return fetch(extent);
        } finally {
            reads.release();
        }
    }

    private byte[] fetch(int extent) throws IOException, InterruptedException {
        byte[] clear = new byte[GEOMETRY.extentBytes()];
        long first = GEOMETRY.firstBlockOf(extent);
        ask(
                new Request.Read(snapshot.id(), first, GEOMETRY.extentBlocks()),
                (_, answer) -> answer instanceof Answer.Data(Blocks blocks)
                        && Blocks.digest(blocks.seals()) == digests[extent]
                        && new VolumeKey(key).open(first, blocks, clear, 0));
        return clear;
    }

    private void ask(Request request, BiPredicate<Holder, Answer> accept) throws IOException, InterruptedException {
        IOException failure =
                new IOException("no volume replica returned the snapshot '" + snapshot.name() + "' intact");
        int start = preferred;
        for (int i = 0; i < holders.size(); i++) {
            Holder holder = holders.get((start + i) % holders.size());
            try {
                if (accept.test(
                        holder,
                        Caller.await(holder.caller.ask(
                                out -> CopyCodec.write(out, Call.ofReader(request)), CopyCodec::readAnswer)))) {
                    preferred = holders.indexOf(holder);
                    return;
                }
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    @Override
    public void close() {
        holders.forEach(holder -> holder.caller.close());
    }
}
