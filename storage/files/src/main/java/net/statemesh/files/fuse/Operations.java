// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Quota;
import net.statemesh.files.model.RangeLock;
import net.statemesh.files.model.Request;
import org.jspecify.annotations.Nullable;

/**
 * A file system as the kernel sees it. Node IDs are inode numbers, and nothing depends on lookup counts, so any daemon
 * can continue a mount. The methods are called concurrently, may block, and fail with {@link ErrnoException}. The
 * defaults are those of a read-only file system.
 *
 * <p>A {@code call} is the kernel's number of the request, which stays the same when a new daemon repeats it. A
 * {@code handle} is the number of the request that opened the file.
 */
public interface Operations {
    /** An entry of a listing. The inode is null if it is not at hand. */
    record Listed(
            DirectoryEntry entry, long position, @Nullable Inode inode) {}

    record Usage(long usedBytes, long inodes, Quota quota) {}

    /** Returns the {@link System#nanoTime} until which the kernel may cache a response that is sent now. */
    long cacheDeadline();

    Inode attributes(long inode);

    Inode lookup(long parent, Bytes name);

    /** Returns the next entries after a position, or none at the end. */
    List<Listed> list(long inode, long after);

    /**
     * Precedes opening an existing file for writing. If its path may have been resolved from an outdated cache, ESTALE
     * makes the kernel start again.
     */
    default void requireCurrentPath() {}

    /** Returns whether the kernel's cached pages of the file are still valid. */
    boolean open(long inode, long handle, boolean forWriting);

    /** Returns the number of bytes, which is less than the target's size only at the end of the file. */
    int read(long inode, long handle, long offset, MemorySegment target);

    void release(long inode, long handle);

    Usage usage();

    /** Executes a request that changes names or extended attributes. Returns the created inode, or 0. */
    default long change(long call, Request request) {
        throw Errno.EROFS.exception();
    }

    /** The handle is 0 if the caller has named the file by its path. */
    default void setAttributes(long handle, Request.SetAttributes request) {
        throw Errno.EROFS.exception();
    }

    /** With {@code append}, the data goes to the end of the file even if the kernel's offset is out of date. */
    default void write(long inode, long handle, long offset, MemorySegment data, boolean append) {
        throw Errno.EROFS.exception();
    }

    /** Optionally turns a range into a hole, and extends the file to at least {@code size}. */
    default void allocate(long inode, long handle, @Nullable Extent hole, long size) {
        throw Errno.EROFS.exception();
    }

    /** Makes the file's writes durable. */
    default void sync(long inode, long handle) {}

    /** Handles close(2), which also releases the fcntl locks of its process. */
    default void close(long inode, long handle, long lockOwner) {}

    /** Returns a lock that conflicts with this one. */
    default Optional<RangeLock> testLock(long inode, RangeLock lock) {
        return Optional.empty();
    }

    /** Fails with EAGAIN on a conflict, unless it may wait. Then it fails with EINTR once the caller is interrupted. */
    default void lock(long inode, RangeLock lock, boolean wait, BooleanSupplier isInterrupted) {
        throw Errno.ENOLCK.exception();
    }

    /** Commits all buffered writes, and only logs failures. */
    default void syncAll() {}

    /** Commits all buffered writes, and prepares for the next daemon. */
    default void handOver() {}

    /** Releases everything after the unmount. */
    default void unmounted() {}
}
