// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.files.database.Engine;
import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.metadata.Row;
import net.statemesh.files.metadata.Totals;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.FsckReport;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.ObjectId;
import net.statemesh.files.store.Blocks;
import net.statemesh.files.store.DamagedBlockException;
import org.jspecify.annotations.Nullable;

/**
 * Checks one snapshot against itself and against the bucket, and names the path of each damaged file. An instance makes
 * one run.
 */
final class Checker {
    /** Bounds the memory. Each further object costs a request. */
    private static final int MAX_LISTED_OBJECTS = 500_000;

    private record Visit(String path, long inode, long parent) {}

    private final Records snapshot;
    private final Blocks blocks;
    private final boolean readData;
    private final Map<ObjectId, Long> objectSizes = new HashMap<>();
    private final Deque<Visit> pending = new ArrayDeque<>();
    private final Map<Long, Integer> unseenLinks = new HashMap<>();
    private final Map<Long, String> linkedPaths = new HashMap<>();
    private final List<FsckReport.Problem> problems = new ArrayList<>();
    private long problemCount;
    private long files;
    private long directories;
    private long usedBytes;
    private long stagedBytes;

    Checker(Records snapshot, Blocks blocks, boolean readData) {
        this.snapshot = snapshot;
        this.blocks = blocks;
        this.readData = readData;
    }

    /** With {@code repair}, wrong counters are corrected by their difference, which later changes do not affect. */
    FsckReport run(String path, @Nullable Engine repair) throws IOException {
        // The first read fixes the snapshot, so the listing has every object that it refers to.
        Visit start = resolve(path);
        blocks.store().list(ObjectId.FOLDER, false, listed -> {
            ObjectId.parse(listed.name()).ifPresent(object -> objectSizes.put(object, listed.sizeBytes()));
            return objectSizes.size() < MAX_LISTED_OBJECTS;
        });
        pending.push(start);
        while (!pending.isEmpty()) {
            visit(pending.pop());
        }
        boolean isRepaired = start.inode() == Inode.ROOT && checkTotals(repair);
        return new FsckReport(files, directories, usedBytes, problemCount, problems, isRepaired);
    }

    private Visit resolve(String path) {
        Visit visit = new Visit(
                "",
                snapshot.find(RecordKeys.inode(Inode.ROOT), Inode.class)
                        .orElseThrow()
                        .id(),
                Inode.ROOT);
        for (String name : path.split("/", -1)) {
            if (!name.isEmpty()) {
                DirectoryEntry entry = snapshot.find(
                                RecordKeys.entry(visit.inode(), Bytes.of(name)), DirectoryEntry.class)
                        .orElseThrow(
                                () -> Errno.ENOENT.because("the path " + path + " does not exist in the file system"));
                visit = new Visit(visit.path() + "/" + name, entry.inode(), visit.inode());
            }
        }
        return visit;
    }

    private void visit(Visit visit) throws IOException {
        Inode inode =
                snapshot.find(RecordKeys.inode(visit.inode()), Inode.class).orElse(null);
        if (inode == null) {
            report(visit.path(), "its inode " + visit.inode() + " is missing");
        } else if (inode.isDirectory()) {
            visitDirectory(visit, inode);
        } else {
            // A file with several names is counted once, and its damage is reported under each name.
            boolean isFirstName = !unseenLinks.containsKey(inode.id());
            if (inode.links() != 1) {
                unseenLinks.put(inode.id(), unseenLinks.getOrDefault(inode.id(), inode.links()) - 1);
                linkedPaths.put(inode.id(), visit.path());
            }
            long staged = checkContent(visit.path(), inode);
            if (isFirstName) {
                files++;
                usedBytes += inode.usedBytes();
                stagedBytes += staged;
            }
        }
    }

    private void visitDirectory(Visit visit, Inode inode) {
        if (inode.parent() != visit.parent()) {
            report(visit.path(), "the directory belongs to another parent");
            return;
        }
        directories++;
        int links = 2;
        for (Row row : snapshot.all(RecordKeys.entries(inode.id(), DirectoryEntry.START))) {
            DirectoryEntry entry = row.decode(DirectoryEntry.class);
            links += entry.type() == Inode.DIRECTORY ? 1 : 0;
            pending.push(new Visit(visit.path() + "/" + entry.name(), entry.inode(), inode.id()));
        }
        if (links != inode.links()) {
            report(visit.path(), "its link count is " + inode.links() + " instead of " + links);
        }
    }

    /** Returns the file's staged bytes. */
    private long checkContent(String path, Inode inode) throws IOException {
        long position = 0;
        long used = 0;
        long staged = 0;
        String damage = null;
        for (Row row : snapshot.all(RecordKeys.extents(inode.id(), 0))) {
            Extent extent = row.decode(Extent.class);
            if (damage == null) {
                String cause = extent.start() < position || extent.end() > inode.size()
                        ? "the extent is misplaced"
                        : damageOf(extent);
                damage = cause == null ? null : "the data at offset " + extent.start() + " is unreadable: " + cause;
            }
            position = extent.end();
            used += extent.length();
            staged += extent.stagedBytes();
        }
        if (damage != null) {
            report(path, damage);
        } else if (used != inode.usedBytes()) {
            report(path, "it records " + inode.usedBytes() + " used bytes instead of " + used);
        }
        return staged;
    }

    private @Nullable String damageOf(Extent extent) throws IOException {
        Block block = requireNonNull(extent.block());
        ObjectId object = block.object();
        int last = block.offset() + block.storedBytes() - 1;
        try {
            if (object != null
                    && objectSizes.getOrDefault(object, 0L) <= last
                    && blocks.fetch(new Block(block.id(), 1, object, last, null)).length == 0) {
                return "the object " + object.objectName() + " is too short";
            }
            return readData && blocks.read(block).length < extent.skip() + extent.length()
                    ? "its block is too short"
                    : null;
        } catch (DamagedBlockException e) {
            return e.getMessage();
        }
    }

    private boolean checkTotals(@Nullable Engine repair) throws IOException {
        unseenLinks.forEach((inode, unseen) -> {
            if (unseen != 0) {
                report(
                        requireNonNull(linkedPaths.get(inode)),
                        "its link count differs from the number of its names by " + unseen);
            }
        });
        long deletedBytes = 0;
        for (Row row : snapshot.all(RecordKeys.ORPHANS)) {
            Inode orphan = snapshot.find(RecordKeys.inode(RecordKeys.number(row.key(), 0)), Inode.class)
                    .orElseThrow();
            deletedBytes += orphan.usedBytes();
            stagedBytes += checkContent("(deleted inode " + orphan.id() + ")", orphan);
        }
        Totals stored = Totals.of(snapshot);
        long used = usedBytes - stored.usedBytes();
        long inodes = files + directories - stored.inodes();
        long deleted = deletedBytes - stored.deletedBytes();
        long staged = stagedBytes - stored.stagedBytes();
        if (used == 0 && inodes == 0 && deleted == 0 && staged == 0) {
            return false;
        }
        report(
                "/",
                "the counters are off by " + used + " used, " + deleted + " deleted and " + staged
                        + " staged bytes, and by " + inodes + " inodes");
        if (repair != null) {
            repair.run(tx -> tx.setTotals(tx.totals().plus(used, inodes, deleted, staged)));
        }
        return repair != null;
    }

    private void report(String path, String description) {
        if (problemCount++ < FsckReport.MAX_LISTED) {
            problems.add(new FsckReport.Problem(path.isEmpty() ? "/" : path, description));
        }
    }
}
