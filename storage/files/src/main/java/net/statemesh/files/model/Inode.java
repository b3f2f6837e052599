// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A file, directory, symbolic link or special file. Inode numbers are never reused.
 *
 * @param mode the type and permission bits of stat(2)
 * @param links 0 for a file that is deleted but may still be open
 * @param parent for a directory, the directory that holds it
 * @param usedBytes the size without holes, which counts against the quota
 * @param dataVersion rises with every change of the content
 * @param target for a symbolic link, its target
 */
public record Inode(
        long id,
        int mode,
        int uid,
        int gid,
        int device,
        int links,
        long parent,
        long size,
        long usedBytes,
        long dataVersion,
        Times times,
        Bytes target,
        List<Xattr> xattrs) {
    public static final long ROOT = 1;
    public static final int TYPE_MASK = 0170000;
    public static final int DIRECTORY = 0040000;
    public static final int REGULAR = 0100000;
    public static final int SYMLINK = 0120000;

    /** Nanoseconds since 1970. */
    public record Times(long accessed, long modified, long changed) {}

    public record Xattr(Bytes name, Bytes value) {}

    public static Inode create(long id, int mode, int uid, int gid, int device, long parent, Bytes target, long now) {
        boolean isDirectory = (mode & TYPE_MASK) == DIRECTORY;
        return new Inode(
                id,
                mode,
                uid,
                gid,
                device,
                isDirectory ? 2 : 1,
                isDirectory ? parent : 0,
                target.length(),
                0,
                0,
                new Times(now, now, now),
                target,
                List.of());
    }

    public static long nanos(Instant time) {
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }

    public int type() {
        return mode & TYPE_MASK;
    }

    public boolean isDirectory() {
        return type() == DIRECTORY;
    }

    public Inode withOwner(int newMode, int newUid, int newGid) {
        return new Inode(
                id,
                newMode,
                newUid,
                newGid,
                device,
                links,
                parent,
                size,
                usedBytes,
                dataVersion,
                times,
                target,
                xattrs);
    }

    public Inode withLinks(int newLinks, long newParent) {
        return new Inode(
                id, mode, uid, gid, device, newLinks, newParent, size, usedBytes, dataVersion, times, target, xattrs);
    }

    public Inode withContent(long newSize, long newUsedBytes) {
        return new Inode(
                id,
                mode,
                uid,
                gid,
                device,
                links,
                parent,
                newSize,
                newUsedBytes,
                dataVersion + 1,
                times,
                target,
                xattrs);
    }

    public Inode withTimes(long accessed, long modified, long changed) {
        return new Inode(
                id,
                mode,
                uid,
                gid,
                device,
                links,
                parent,
                size,
                usedBytes,
                dataVersion,
                new Times(accessed, modified, changed),
                target,
                xattrs);
    }

    public Inode withXattrs(List<Xattr> all) {
        return new Inode(id, mode, uid, gid, device, links, parent, size, usedBytes, dataVersion, times, target, all);
    }

    public Inode changedAt(long now) {
        return withTimes(times.accessed(), times.modified(), now);
    }

    /** A buffered write has the same times before and after its commit, so that programs do not see a second change. */
    public Inode writtenAt(long when) {
        return withTimes(times.accessed(), when, Math.max(when, times.changed()));
    }

    public Inode modifiedAt(long now) {
        return withTimes(times.accessed(), now, now);
    }
}
