// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * What {@code lstat} says about a file. No program can set the change time, so every change in a later clock tick gives
 * another state.
 *
 * @param mode the type and the permissions
 */
public record FileState(
        int mode, int uid, int gid, long inode, int links, long sizeBytes, long modifiedMillis, long changedNanos) {
    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int FILE = 0100000;
    private static final int LINK = 0120000;
    private static final int PERMISSIONS = 07777;

    public static FileState of(Path path) throws IOException {
        Map<String, Object> stat =
                Files.readAttributes(path, "unix:mode,uid,gid,ino,nlink,size,lastModifiedTime,ctime", NOFOLLOW_LINKS);
        Function<String, Object> field = name -> Objects.requireNonNull(stat.get(name));
        return new FileState(
                (int) field.apply("mode"),
                (int) field.apply("uid"),
                (int) field.apply("gid"),
                (long) field.apply("ino"),
                (int) field.apply("nlink"),
                (long) field.apply("size"),
                ((FileTime) field.apply("lastModifiedTime")).toMillis(),
                ((FileTime) field.apply("ctime")).to(TimeUnit.NANOSECONDS));
    }

    /** Sets the permissions last, because a new owner clears the set-user-ID bit. A link has no permissions. */
    public static void set(Path path, int uid, int gid, int permissions) throws IOException {
        FileState present = of(path);
        if (present.uid != uid) {
            Files.setAttribute(path, "unix:uid", uid, NOFOLLOW_LINKS);
        }
        if (present.gid != gid) {
            Files.setAttribute(path, "unix:gid", gid, NOFOLLOW_LINKS);
        }
        if (!present.isLink()) {
            Files.setAttribute(path, "unix:mode", permissions & PERMISSIONS);
        }
    }

    public int permissions() {
        return mode & PERMISSIONS;
    }

    public boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    boolean isFile() {
        return (mode & TYPE) == FILE;
    }

    boolean isLink() {
        return (mode & TYPE) == LINK;
    }

    /** Devices, sockets and pipes are left out of images. */
    boolean belongsInImage() {
        return isDirectory() || isFile() || isLink();
    }
}
