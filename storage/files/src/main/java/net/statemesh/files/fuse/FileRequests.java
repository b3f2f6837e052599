// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.util.List;
import java.util.function.LongPredicate;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.RangeLock;
import net.statemesh.machine.Fuse;

/** Decodes the requests for open files. */
record FileRequests(Operations fs, Incoming in, Outgoing out) {
    private static final int O_ACCMODE = 3;
    private static final int O_APPEND = 02000;
    private static final int FOPEN_KEEP_CACHE = 2;
    private static final int WRITE_FROM_PAGE_CACHE = 1;
    private static final int LK_FLOCK = 1;
    private static final int KEEP_SIZE = 1;
    private static final List<RangeLock.Mode> LOCK_TYPES =
            List.of(RangeLock.Mode.SHARED, RangeLock.Mode.EXCLUSIVE, RangeLock.Mode.UNLOCKED);

    void openExisting() {
        if ((in.u32(0) & O_ACCMODE) != 0) {
            fs.requireCurrentPath();
        }
        open(in.node());
    }

    void open(long inode) {
        boolean keepPages = fs.open(inode, in.unique(), (in.u32(0) & O_ACCMODE) != 0);
        out.u64(in.unique()).u32(keepPages ? FOPEN_KEEP_CACHE : 0).u32(0);
    }

    void write() {
        boolean append = (in.u32(32) & O_APPEND) != 0 && (in.u32(20) & WRITE_FROM_PAGE_CACHE) == 0;
        int length = in.u32(Fuse.LENGTH_AT);
        fs.write(in.node(), in.u64(0), in.u64(Fuse.OFFSET_AT), in.data(Fuse.WRITE_DATA_AT, length), append);
        out.u32(length).u32(0);
    }

    void allocate() {
        int mode = in.u32(Fuse.FALLOCATE_MODE_AT);
        if ((mode & ~(KEEP_SIZE | Fuse.ZEROING_MODES)) != 0) {
            throw Errno.EOPNOTSUPP.exception();
        }
        long end = in.u64(Fuse.OFFSET_AT) + in.u64(Fuse.LENGTH_AT);
        if (end > Extent.MAX_FILE_BYTES) {
            throw Errno.EFBIG.exception();
        }
        fs.allocate(
                in.node(),
                in.u64(0),
                (mode & Fuse.ZEROING_MODES) == 0 ? null : Extent.hole(in.u64(Fuse.OFFSET_AT), end),
                (mode & KEEP_SIZE) == 0 ? end : 0);
    }

    void testLock() {
        RangeLock wanted = requestedLock();
        fs.testLock(in.node(), wanted)
                .ifPresentOrElse(
                        held -> out.u64(held.first())
                                .u64(held.last())
                                .u32(LOCK_TYPES.indexOf(held.mode()))
                                .u32(held.pid()),
                        () -> out.u64(wanted.first())
                                .u64(wanted.last())
                                .u32(LOCK_TYPES.indexOf(RangeLock.Mode.UNLOCKED))
                                .u32(0));
    }

    void lock(boolean wait, LongPredicate isInterrupted) {
        fs.lock(in.node(), requestedLock(), wait, () -> isInterrupted.test(in.unique()));
    }

    private RangeLock requestedLock() {
        return new RangeLock(
                0,
                in.u64(8),
                in.u64(0),
                (in.u32(40) & LK_FLOCK) != 0,
                LOCK_TYPES.get(in.u32(32)),
                in.u64(16),
                in.u64(24),
                in.u32(36));
    }
}
