// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The opcodes and structures of {@code <linux/fuse.h>}, protocol 7.31, for the servers of volumes and file systems. */
public final class Fuse {
    public static final int LOOKUP = 1;
    public static final int FORGET = 2;
    public static final int GETATTR = 3;
    public static final int SETATTR = 4;
    public static final int READLINK = 5;
    public static final int SYMLINK = 6;
    public static final int MKNOD = 8;
    public static final int MKDIR = 9;
    public static final int UNLINK = 10;
    public static final int RMDIR = 11;
    public static final int RENAME = 12;
    public static final int LINK = 13;
    public static final int OPEN = 14;
    public static final int READ = 15;
    public static final int WRITE = 16;
    public static final int STATFS = 17;
    public static final int RELEASE = 18;
    public static final int FSYNC = 20;
    public static final int SETXATTR = 21;
    public static final int GETXATTR = 22;
    public static final int LISTXATTR = 23;
    public static final int REMOVEXATTR = 24;
    public static final int FLUSH = 25;
    public static final int INIT = 26;
    public static final int OPENDIR = 27;
    public static final int READDIR = 28;
    public static final int RELEASEDIR = 29;
    public static final int FSYNCDIR = 30;
    public static final int GETLK = 31;
    public static final int SETLK = 32;
    public static final int SETLKW = 33;
    public static final int CREATE = 35;
    public static final int INTERRUPT = 36;
    public static final int DESTROY = 38;
    public static final int BATCH_FORGET = 42;
    public static final int FALLOCATE = 43;
    public static final int READDIRPLUS = 44;
    public static final int RENAME2 = 45;

    public static final int IN_HEADER_BYTES = 40;
    public static final int OUT_HEADER_BYTES = 16;
    public static final int OPCODE_AT = 4;
    public static final int UNIQUE_AT = 8;

    // These arguments of READ, WRITE and FALLOCATE count from the end of the header.
    public static final int OFFSET_AT = 8;
    public static final int LENGTH_AT = 16;
    public static final int FALLOCATE_MODE_AT = 24;
    public static final int WRITE_DATA_AT = 40;

    /** FALLOC_FL_PUNCH_HOLE and FALLOC_FL_ZERO_RANGE. */
    public static final int ZEROING_MODES = 0x02 | 0x10;

    /** FUSE_ASYNC_READ, FUSE_BIG_WRITES and FUSE_MAX_PAGES. */
    public static final int BASE_FEATURES = 1 | 1 << 5 | 1 << 22;

    private static final int PAGE_BYTES = 4096;

    private Fuse() {}

    public static boolean needsReply(int opcode) {
        return opcode != FORGET && opcode != BATCH_FORGET && opcode != INTERRUPT;
    }

    /** Returns {@code fuse_init_out}. */
    public static byte[] init(
            int readaheadBytes, int features, int maxBackground, int congestionThreshold, int maxIoBytes) {
        return ByteBuffer.allocate(64)
                .order(ByteOrder.nativeOrder())
                .putInt(7) // major
                .putInt(31) // minor
                .putInt(readaheadBytes)
                .putInt(features)
                .putShort((short) maxBackground)
                .putShort((short) congestionThreshold)
                .putInt(maxIoBytes)
                .putInt(1) // time_gran
                .putShort((short) (maxIoBytes / PAGE_BYTES))
                .array();
    }
}
