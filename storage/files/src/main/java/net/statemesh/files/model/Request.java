// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client asks of the metadata service. Each request is atomic, and its {@link Message} is sent once it is durable. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
public sealed interface Request {
    /** A request that the service executes at most once, however often it is sent. */
    interface Change {}

    /** A request that needs no session. */
    interface Administrative {}

    /** Starts a session if {@code session} is 0, and otherwise resumes it. It fails with ESTALE if that session has expired. */
    record Attach(long session, String clientName) implements Request {}

    /** Extends the leases, and lists the open files, which the service keeps even if they are deleted. */
    record Renew(List<Long> open) implements Request {}

    /** Confirms that the client's caches reflect the message with this number. It has no response. */
    record Acknowledge(long sequence) implements Request {}

    /** Keeps the session for longer than its lease, because a new daemon is about to resume it. */
    record HandOver() implements Request {}

    /** Ends the session. */
    record Detach() implements Request {}

    record GetInode(long inode) implements Request {}

    record Lookup(long parent, Bytes name) implements Request {}

    /** Returns a page of the entries after a position, with their inodes. */
    record ListDirectory(long inode, long after) implements Request {}

    /** Returns a page of extents and holes, of which the first holds the offset. */
    record GetExtents(long inode, long offset) implements Request {}

    record Create(long parent, Bytes name, int mode, int uid, int gid, int device, Bytes target)
            implements Request, Change {}

    record Link(long inode, long parent, Bytes name) implements Request, Change {}

    record Remove(long parent, Bytes name, boolean directory) implements Request, Change {}

    /** The flags are those of renameat2(2). */
    record Rename(long parent, Bytes name, long newParent, Bytes newName, int flags) implements Request, Change {
        public static final int NO_REPLACE = 1;
        public static final int EXCHANGE = 2;
    }

    /** Changes the attributes that are not null. */
    record SetAttributes(
            long inode,
            @Nullable Integer mode,
            @Nullable Integer uid,
            @Nullable Integer gid,
            @Nullable Long size,
            @Nullable Long accessed,
            @Nullable Long modified)
            implements Request, Change {}

    /** Removes the attribute if the value is null. The flags are those of setxattr(2). */
    record SetXattr(long inode, Bytes name, @Nullable Bytes value, int flags) implements Request, Change {
        public static final int CREATE = 1;
        public static final int REPLACE = 2;
    }

    /**
     * Overlays the file with extents and holes, in order, and extends it to at least {@code size}. It fails with ENOBUFS if no more data can be
     * staged, and with EAGAIN if an object is old enough for garbage collection. The client then uploads the data and tries again.
     */
    record Write(long inode, List<Extent> extents, long size, long modified) implements Request, Change {}

    /** Takes or releases a lock without waiting. With {@code test}, it only reports a conflict. */
    record SetLock(long inode, RangeLock lock, boolean test) implements Request {}

    /** Releases all locks that were taken through an open file. */
    record ReleaseLocks(long inode, long handle) implements Request {}

    record GetStatus() implements Request, Administrative {}

    record SetQuota(Quota quota) implements Request, Administrative {}

    record BackUp() implements Request, Administrative {}

    record Check(String path, boolean readData, boolean repair) implements Request, Administrative {}

    record CollectGarbage(boolean dryRun, long graceMillis) implements Request, Administrative {}
}
