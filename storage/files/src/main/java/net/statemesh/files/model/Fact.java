// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement about the file system. A client that applies all facts in the order of its connection has a current
 * cache.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
public sealed interface Fact {
    /** Returns the inode that this fact is about, or 0. */
    default long subject() {
        return switch (this) {
            case Attributes attributes -> attributes.inode().id();
            case Named named -> named.parent();
            case Listed listed -> listed.inode();
            case Mapped mapped -> mapped.inode();
            case Unlocked unlocked -> unlocked.inode();
            case LockState _, Lease _, Reported _, Checked _, Collected _ -> 0;
        };
    }

    record Attributes(Inode inode) implements Fact {}

    /**
     * What a name refers to. If it has just stopped referring to an inode, that is {@code previous}; otherwise
     * {@code previous} is 0.
     */
    record Named(long parent, DirectoryEntry entry, long previous) implements Fact {}

    /** The preceding facts have named all entries with positions in {@code (after, last]}. */
    record Listed(long inode, long after, long last) implements Fact {}

    /** These extents and holes overlay the file, in order. */
    record Mapped(long inode, List<Extent> extents) implements Fact {}

    /** A lock on the inode was released. */
    record Unlocked(long inode) implements Fact {}

    /**
     * The lock that prevented a request, if any, and the handles through which the session now holds locks on the
     * inode.
     */
    record LockState(@Nullable RangeLock conflict, List<Long> handles) implements Fact {}

    /** The cache lease that a request has granted, counted from when it was sent. */
    record Lease(long session, long cacheMillis, long serviceTimeMillis, long usedBytes, long inodes, Quota quota)
            implements Fact {}

    record Reported(Status status) implements Fact {}

    record Checked(FsckReport report) implements Fact {}

    record Collected(GcReport report) implements Fact {}
}
