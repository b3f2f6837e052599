// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.model.Request;

/**
 * The rules for file content. The stored extents of a file never overlap, holes are not stored, and no extent lies
 * beyond the size.
 */
public final class Contents {
    /** How much data may wait in the metadata, for example while the bucket is unreachable. */
    public static final long MAX_STAGED_BYTES = 256L << 20;

    private static final int MAX_REMOVED_EXTENTS = 4096;
    private static final int MAX_MAPPED_STAGED_BYTES = 1 << 20;

    private final Transaction tx;
    private final Inode inode;
    private long usedChange;
    private long stagedChange;

    private Contents(Transaction tx, long inode) {
        this.tx = tx;
        this.inode = tx.inode(inode);
    }

    static void map(Transaction tx, Request.GetExtents request) {
        tx.facts().add(new Fact.Attributes(tx.inode(request.inode())));
        List<Row> rows = tx.records().scan(RecordKeys.extents(request.inode(), request.offset()), Records.PAGE);
        List<Extent> extents = new ArrayList<>();
        long position = request.offset();
        long staged = 0;
        for (int i = 0; i < rows.size() && staged < MAX_MAPPED_STAGED_BYTES; i++) {
            Extent extent = rows.get(i).decode(Extent.class);
            if (extent.start() > position) {
                extents.add(Extent.hole(position, extent.start()));
            }
            extents.add(extent);
            position = extent.end();
            staged += extent.stagedBytes();
        }
        if (rows.size() < Records.PAGE && staged < MAX_MAPPED_STAGED_BYTES && position < Extent.MAX_FILE_BYTES) {
            extents.add(Extent.hole(position, Extent.MAX_FILE_BYTES));
        }
        tx.facts().add(new Fact.Mapped(request.inode(), extents));
    }

    /** Returns false if a hole has more extents to remove. */
    static boolean write(Transaction tx, Request.Write request) {
        Contents file = new Contents(tx, request.inode());
        file.requireRegular(request.size());
        long size = file.inode.size();
        List<Extent> applied = new ArrayList<>();
        boolean isComplete = true;
        for (Extent extent : request.extents()) {
            requireAcceptable(tx, extent);
            long reached = extent.start() < size ? file.punch(extent.start(), extent.end()) : extent.end();
            applied.add(reached < extent.end() ? Extent.hole(extent.start(), reached) : extent);
            if (reached < extent.end()) {
                isComplete = false;
                break;
            }
            Block block = extent.block();
            if (block != null) {
                file.add(extent);
                if (extent.start() != Extent.slotStart(extent.start())) {
                    file.markForCompaction(extent);
                }
                size = Math.max(size, extent.end());
            }
        }
        file.finish(Math.max(size, request.size()), request.modified(), applied);
        if (file.usedChange > 0 && tx.totals().exceedsByteQuota()) {
            throw Errno.EDQUOT.exception();
        }
        if (tx.totals().stagedBytes() > MAX_STAGED_BYTES
                && applied.stream().anyMatch(extent -> extent.stagedBytes() > 0)) {
            throw Errno.ENOBUFS.exception();
        }
        return isComplete;
    }

    /** Returns false if there are more extents to remove. */
    static boolean resize(Transaction tx, long inode, long size) {
        Contents file = new Contents(tx, inode);
        file.requireRegular(size);
        long reached = size < file.inode.size() ? file.punch(size, Extent.MAX_FILE_BYTES) : Extent.MAX_FILE_BYTES;
        boolean isComplete = reached == Extent.MAX_FILE_BYTES;
        file.finish(
                isComplete ? size : file.inode.size(),
                tx.now(),
                size < reached ? List.of(Extent.hole(size, reached)) : List.of());
        return isComplete;
    }

    /** Removes an orphan, or a part of a large one. Returns whether it is gone. */
    public static boolean purge(Transaction tx, long inode) {
        Contents file = new Contents(tx, inode);
        boolean isComplete =
                file.inode.usedBytes() == 0 || file.punch(0, Extent.MAX_FILE_BYTES) == Extent.MAX_FILE_BYTES;
        file.finish(file.inode.size(), tx.now(), List.of());
        if (isComplete) {
            Stream.of(RecordKeys.inode(inode), RecordKeys.orphan(inode), RecordKeys.locks(inode))
                    .forEach(tx.records()::delete);
        }
        return isComplete;
    }

    /**
     * Replaces adjacent extents with one that has the same content. It does nothing and returns false if a client has
     * changed any of them.
     */
    public static boolean replace(Transaction tx, long inode, List<Extent> old, Extent merged) {
        requireAcceptable(tx, merged);
        if (!old.stream()
                .allMatch(extent -> tx.records()
                        .find(RecordKeys.extent(inode, extent.end()), Extent.class)
                        .equals(Optional.of(extent)))) {
            return false;
        }
        Contents file = new Contents(tx, inode);
        old.forEach(file::remove);
        file.add(merged);
        tx.setTotals(tx.totals().plus(0, 0, 0, file.stagedChange));
        return true;
    }

    /**
     * Garbage collection may delete any unreferenced object from before its horizon, so no new reference to one is
     * accepted.
     */
    private static void requireAcceptable(Transaction tx, Extent extent) {
        Block block = extent.block();
        if (extent.start() < 0
                || extent.length() <= 0
                || extent.end() > Extent.MAX_FILE_BYTES
                || (block != null && Extent.slotStart(extent.start()) != Extent.slotStart(extent.end() - 1))) {
            throw Errno.EINVAL.because("an extent is empty or crosses a slot");
        }
        ObjectId object = block == null ? null : block.object();
        if (object != null
                && object.createdMillis()
                        < tx.records().find(RecordKeys.GC_HORIZON, Long.class).orElse(0L)) {
            throw Errno.EAGAIN.because("the upload is older than the last garbage collection allows");
        }
    }

    private void requireRegular(long size) {
        if (inode.type() != Inode.REGULAR) {
            throw (inode.isDirectory() ? Errno.EISDIR : Errno.EINVAL).exception();
        }
        if (size < 0 || size > Extent.MAX_FILE_BYTES) {
            throw Errno.EFBIG.exception();
        }
    }

    /** Returns the offset up to which the range is now a hole. A range within one slot is always finished. */
    private long punch(long from, long to) {
        List<Extent> overlapping = new ArrayList<>();
        long reached = to;
        for (Row row : tx.records().all(RecordKeys.extents(inode.id(), from, to))) {
            Extent extent = row.decode(Extent.class);
            if (extent.start() >= to) {
                break;
            }
            if (overlapping.size() >= MAX_REMOVED_EXTENTS && Extent.slotStart(extent.start()) > from) {
                reached = extent.start();
                break;
            }
            overlapping.add(extent);
        }
        for (Extent extent : overlapping) {
            remove(extent);
            if (extent.start() < from) {
                add(extent.clip(extent.start(), from));
            }
            if (extent.end() > to) {
                add(extent.clip(to, extent.end()));
            }
        }
        return reached;
    }

    private void add(Extent extent) {
        tx.records().put(RecordKeys.extent(inode.id(), extent.end()), extent);
        usedChange += extent.length();
        stagedChange += extent.stagedBytes();
        if (extent.stagedBytes() > 0) {
            markForCompaction(extent);
        }
    }

    private void markForCompaction(Extent extent) {
        tx.records().put(RecordKeys.compaction(inode.id(), extent.start()), new Compaction(inode.dataVersion(), false));
    }

    private void remove(Extent extent) {
        tx.records().delete(RecordKeys.extent(inode.id(), extent.end()));
        usedChange -= extent.length();
        stagedChange -= extent.stagedBytes();
    }

    private void finish(long size, long modified, List<Extent> applied) {
        tx.put(inode.withContent(size, inode.usedBytes() + usedChange).writtenAt(modified));
        tx.facts().add(new Fact.Mapped(inode.id(), applied));
        boolean isDeleted = inode.links() == 0;
        tx.setTotals(tx.totals().plus(isDeleted ? 0 : usedChange, 0, isDeleted ? usedChange : 0, stagedChange));
    }
}
