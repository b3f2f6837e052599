// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.nio.ByteBuffer;
import java.util.stream.LongStream;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.ObjectId;

/**
 * The keys of all records: a letter, then big-endian numbers. Records with a lower-case letter are the file system, and
 * are backed up. Those with an upper-case letter are the state of one service.
 */
public final class RecordKeys {
    public static final Bytes TOTALS = key('t');
    public static final Bytes BACKUP_STATE = key('B');
    public static final Bytes GC_HORIZON = key('H');

    public static final Records.Range FILE_SYSTEM = new Records.Range(key('a'), key('{'));
    public static final Records.Range INODES = letter('i');
    public static final Records.Range EXTENTS = letter('x');
    public static final Records.Range ORPHANS = letter('o');
    public static final Records.Range COMPACTIONS = letter('c');
    public static final Records.Range SESSIONS = letter('S');
    public static final Records.Range LOCKS = letter('L');
    public static final Records.Range DEAD_OBJECTS = letter('G');

    private RecordKeys() {}

    public static boolean isBackedUp(Bytes key) {
        return key.array()[0] >= 'a';
    }

    public static Bytes inode(long inode) {
        return key('i', inode);
    }

    public static Bytes entry(long parent, Bytes name) {
        Bytes prefix = key('d', parent, DirectoryEntry.positionOf(name));
        return new Bytes(ByteBuffer.allocate(prefix.length() + name.length())
                .put(prefix.array())
                .put(name.array())
                .array());
    }

    public static Records.Range entries(long parent, long afterPosition) {
        return new Records.Range(key('d', parent, afterPosition + 1), key('d', parent + 1));
    }

    /** Extents are keyed by their end, so the first one of a scan is the one that holds an offset. */
    public static Bytes extent(long inode, long end) {
        return key('x', inode, end);
    }

    public static Records.Range extents(long inode, long endingAfter) {
        return new Records.Range(key('x', inode, endingAfter + 1), key('x', inode + 1));
    }

    /** Covers all extents that overlap a range of the file, because no extent crosses the end of a slot. */
    public static Records.Range extents(long inode, long from, long to) {
        return new Records.Range(
                key('x', inode, from + 1), key('x', inode, Extent.slotStart(to - 1) + Block.MAX_BYTES + 1));
    }

    public static Bytes orphan(long inode) {
        return key('o', inode);
    }

    public static Bytes compaction(long inode, long offset) {
        return key('c', inode, Extent.slotStart(offset));
    }

    public static Bytes session(long session) {
        return key('S', session);
    }

    public static Bytes response(long session, long slot) {
        return key('R', session, slot);
    }

    public static Records.Range responses(long session) {
        return new Records.Range(key('R', session), key('R', session + 1));
    }

    public static Bytes locks(long inode) {
        return key('L', inode);
    }

    public static Bytes deadObject(ObjectId object) {
        return key('G', object.createdMillis(), object.random());
    }

    /** Returns one of the numbers in a key, counted from 0. */
    public static long number(Bytes key, int index) {
        return ByteBuffer.wrap(key.array()).getLong(1 + index * Long.BYTES);
    }

    private static Records.Range letter(char letter) {
        return new Records.Range(key(letter), key((char) (letter + 1)));
    }

    private static Bytes key(char letter, long... numbers) {
        ByteBuffer key = ByteBuffer.allocate(1 + numbers.length * Long.BYTES).put((byte) letter);
        LongStream.of(numbers).forEach(key::putLong);
        return new Bytes(key.array());
    }
}
