// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import net.statemesh.files.database.Engine;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.metadata.Compaction;
import net.statemesh.files.metadata.Contents;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.LruCache;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.DamagedBlockException;
import net.statemesh.files.store.Pack;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packs staged blocks of many files into shared objects, and merges the extents of fragmented slots. A new object is
 * read back before any extent refers to it. The content does not change, so clients are not told; the old objects stay
 * until garbage collection.
 */
final class Compactor {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);
    private static final int MAX_EXTENTS_PER_SLOT = 16;
    private static final int MAX_RUNS_PER_PACK = 1024;
    private static final long BLOCK_CACHE_BYTES = 8L << 20;

    /** Adjacent extents that become one block. */
    private record Run(long inode, List<Extent> extents) {}

    private final RecordStore records;
    private final Engine engine;
    private final Blocks blocks;
    private final Clock clock;

    private final List<Run> runs = new ArrayList<>();
    private final List<Row> finished = new ArrayList<>();
    private final LruCache<Bytes, byte[]> opened = new LruCache<>(BLOCK_CACHE_BYTES);
    private Pack pack = new Pack();
    private long stagedBytes;

    /** An instance makes one pass. */
    Compactor(RecordStore records, Engine engine, Blocks blocks, Clock clock) {
        this.records = records;
        this.engine = engine;
        this.blocks = blocks;
        this.clock = clock;
    }

    /** Visits each marked slot once, or as many as the time allows. */
    void run(Duration limit) throws IOException {
        Instant deadline = clock.instant().plus(limit);
        Records.Range rest = RecordKeys.COMPACTIONS;
        while (clock.instant().isBefore(deadline)) {
            Records.Range range = rest;
            Row last = records.snapshot(snapshot -> fill(snapshot, range));
            commit();
            if (last == null) {
                return;
            }
            rest = rest.after(last.key());
        }
    }

    /** Returns the mark that filled the pack, or null at the end of the range. */
    private @Nullable Row fill(Records snapshot, Records.Range range) {
        for (Row mark : snapshot.all(range)) {
            try {
                add(snapshot, mark);
            } catch (DamagedBlockException e) {
                LOG.warn(
                        "Inode {} is not compacted, because {}. fsck names the file.",
                        RecordKeys.number(mark.key(), 0),
                        e.getMessage());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            finished.add(mark);
            if (pack.isFull()
                    || stagedBytes > 4L * Pack.TARGET_BYTES
                    || Math.max(runs.size(), finished.size()) >= MAX_RUNS_PER_PACK) {
                return mark;
            }
        }
        return null;
    }

    private void add(Records snapshot, Row mark) throws IOException {
        long inode = RecordKeys.number(mark.key(), 0);
        long start = RecordKeys.number(mark.key(), 1);
        List<Extent> extents = new ArrayList<>();
        // The parts of a split block share one instance, so a fragmented slot holds its staged data only once.
        Map<Block, Block> distinct = new HashMap<>();
        for (Row row : snapshot.all(RecordKeys.extents(inode, start, start + Block.MAX_BYTES))) {
            Extent extent = row.decode(Extent.class);
            extents.add(new Extent(
                    extent.start(),
                    extent.end(),
                    distinct.computeIfAbsent(requireNonNull(extent.block()), Function.identity()),
                    extent.skip()));
        }
        List<List<Extent>> staged = adjacent(
                extents.stream().filter(extent -> extent.stagedBytes() > 0).toList());
        long remaining = staged.size()
                + extents.stream().filter(extent -> extent.stagedBytes() == 0).count();
        List<List<Extent>> chosen = staged;
        if (mark.decode(Compaction.class).rewrite()) {
            chosen = adjacent(extents);
        } else if (remaining > MAX_EXTENTS_PER_SLOT) {
            chosen = adjacent(extents).stream()
                    .filter(run -> run.size() > 1 || run.getFirst().stagedBytes() > 0)
                    .toList();
        }
        for (List<Extent> run : chosen) {
            pack.add(merge(run));
            runs.add(new Run(inode, run));
            stagedBytes += run.stream().mapToLong(Extent::stagedBytes).sum();
        }
    }

    private static List<List<Extent>> adjacent(List<Extent> extents) {
        List<List<Extent>> groups = new ArrayList<>();
        for (Extent extent : extents) {
            if (groups.isEmpty() || groups.getLast().getLast().end() != extent.start()) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(extent);
        }
        return groups;
    }

    private Block merge(List<Extent> run) throws IOException {
        long start = run.getFirst().start();
        byte[] plain = new byte[(int) (run.getLast().end() - start)];
        for (Extent extent : run) {
            Block block = requireNonNull(extent.block());
            byte[] content = opened.get(block.id());
            if (content == null) {
                content = blocks.read(block);
                opened.put(block.id(), content, content.length);
            }
            if (run.size() == 1 && block.staged() != null && content.length == plain.length) {
                return block;
            }
            System.arraycopy(content, extent.skip(), plain, (int) (extent.start() - start), (int) extent.length());
        }
        return blocks.sealer().block(plain, plain.length);
    }

    private void commit() throws IOException {
        if (finished.isEmpty()) {
            return;
        }
        List<Block> placed = pack.upload(blocks.store(), ObjectId.create(clock.millis()), true);
        engine.run(tx -> {
            Set<Bytes> changed = new HashSet<>();
            for (int i = 0; i < runs.size(); i++) {
                Run run = runs.get(i);
                long start = run.extents().getFirst().start();
                if (!Contents.replace(
                        tx,
                        run.inode(),
                        run.extents(),
                        new Extent(start, run.extents().getLast().end(), placed.get(i), 0))) {
                    changed.add(RecordKeys.compaction(run.inode(), start));
                }
            }
            finished.stream()
                    .filter(mark -> !changed.contains(mark.key())
                            && Objects.equals(tx.records().get(mark.key()), mark.value()))
                    .forEach(mark -> tx.records().delete(mark.key()));
        });
        pack = new Pack();
        stagedBytes = 0;
        runs.clear();
        finished.clear();
    }
}
