// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.files.fuse.MappedFile;
import net.statemesh.files.model.Errno;

/**
 * The open files of a mount. The table is a mapped file, so the next daemon knows which files are open, which hold
 * locks, and which have lost buffered writes. A handle that has lost a write or a lock can no longer write, sync or
 * lock. Only a lost lock also fails reads.
 */
final class Handles {
    static final int WRITABLE = 1;
    static final int DIRTY = 1 << 1;
    static final int LOCKED = 1 << 2;
    static final int LOCK_LOST = 1 << 3;

    private static final int MAX_HANDLES = 65_536;

    // A slot has the handle (0 if it is free), the inode, the flags, and the number of the error that it reports.
    private static final int SLOT_BYTES = 24;
    private static final int INODE = 8;
    private static final int FLAGS = 16;
    private static final int ERRNO = 20;

    private final MemorySegment table;
    private final BitSet used = new BitSet();
    private final Map<Long, Integer> slots = new HashMap<>();
    private final Map<Long, Set<Long>> byInode = new HashMap<>();
    private final Set<Long> withLostLocks = new HashSet<>();

    Handles(Path file) throws IOException {
        table = MappedFile.open(file, MAX_HANDLES * SLOT_BYTES, Arena.ofAuto());
        for (int slot = 0; slot < MAX_HANDLES; slot++) {
            long handle = table.get(ValueLayout.JAVA_LONG, (long) slot * SLOT_BYTES);
            if (handle != 0) {
                index(handle, slot, table.get(ValueLayout.JAVA_LONG, (long) slot * SLOT_BYTES + INODE));
                if (has(handle, LOCK_LOST)) {
                    withLostLocks.add(handle);
                }
            }
        }
        inodes().stream().filter(inode -> anyHas(inode, DIRTY)).forEach(inode -> fail(inode, Errno.EIO));
    }

    synchronized void open(long handle, long inode, boolean forWriting) {
        if (slots.containsKey(handle)) {
            return;
        }
        int slot = used.nextClearBit(0);
        if (slot >= MAX_HANDLES) {
            throw Errno.ENFILE.because("the mount has " + MAX_HANDLES + " open files");
        }
        long offset = (long) slot * SLOT_BYTES;
        table.set(ValueLayout.JAVA_LONG, offset + INODE, inode);
        table.set(ValueLayout.JAVA_INT, offset + FLAGS, forWriting ? WRITABLE : 0);
        table.set(ValueLayout.JAVA_INT, offset + ERRNO, 0);
        table.set(ValueLayout.JAVA_LONG, offset, handle);
        index(handle, slot, inode);
    }

    synchronized void close(long handle, long inode) {
        Integer slot = slots.remove(handle);
        if (slot != null) {
            table.set(ValueLayout.JAVA_LONG, (long) slot * SLOT_BYTES, 0);
            used.clear(slot);
            withLostLocks.remove(handle);
            byInode.computeIfPresent(
                    inode, (_, handles) -> handles.remove(handle) && handles.isEmpty() ? null : handles);
        }
    }

    synchronized List<Long> inodes() {
        return List.copyOf(byInode.keySet());
    }

    synchronized boolean isOpen(long inode) {
        return byInode.containsKey(inode);
    }

    synchronized boolean has(long handle, int flag) {
        return (get(handle, FLAGS) & flag) != 0;
    }

    synchronized boolean anyHas(long inode, int flag) {
        return of(inode).stream().anyMatch(handle -> has(handle, flag));
    }

    synchronized void mark(long handle, int flag) {
        set(handle, FLAGS, get(handle, FLAGS) | flag);
    }

    /** Sets the flag on the given handles of a file, and clears it on the others. */
    synchronized void markOnly(long inode, int flag, List<Long> handles) {
        of(inode)
                .forEach(handle ->
                        set(handle, FLAGS, (get(handle, FLAGS) & ~flag) | (handles.contains(handle) ? flag : 0)));
    }

    /** Fails every open handle of a file whose buffered writes are lost. */
    synchronized void fail(long inode, Errno errno) {
        of(inode).forEach(handle -> set(handle, ERRNO, errno.number()));
        markOnly(inode, DIRTY, List.of());
    }

    synchronized void loseLocks() {
        for (long handle : slots.keySet()) {
            if (has(handle, LOCKED)) {
                set(handle, ERRNO, Errno.EIO.number());
                set(handle, FLAGS, (get(handle, FLAGS) & ~LOCKED) | LOCK_LOST);
                withLostLocks.add(handle);
            }
        }
    }

    synchronized void requireIntact(long handle) {
        int number = get(handle, ERRNO);
        if (number != 0) {
            throw Stream.of(Errno.values())
                    .filter(errno -> errno.number() == number)
                    .findFirst()
                    .orElse(Errno.EIO)
                    .because("this open file has lost a write or a lock, and must be closed");
        }
    }

    /**
     * A lock may guard any file, so the whole mount stays read-only while a process believes that it holds a lock that
     * is lost.
     */
    synchronized void requireUnfenced() {
        if (!withLostLocks.isEmpty()) {
            throw Errno.EIO.because("the mount accepts no changes until the " + withLostLocks.size()
                    + " open files that have lost a lock are closed");
        }
    }

    private Set<Long> of(long inode) {
        return byInode.getOrDefault(inode, Set.of());
    }

    private void index(long handle, int slot, long inode) {
        used.set(slot);
        slots.put(handle, slot);
        byInode.computeIfAbsent(inode, _ -> new HashSet<>()).add(handle);
    }

    private int get(long handle, int field) {
        Integer slot = slots.get(handle);
        return slot == null ? 0 : table.get(ValueLayout.JAVA_INT, (long) slot * SLOT_BYTES + field);
    }

    private void set(long handle, int field, int value) {
        Integer slot = slots.get(handle);
        if (slot != null) {
            table.set(ValueLayout.JAVA_INT, (long) slot * SLOT_BYTES + field, value);
        }
    }
}
