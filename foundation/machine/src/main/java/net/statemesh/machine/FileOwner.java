// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Sets file ownership, so that files which root creates in a user's folder belong to that user. */
public final class FileOwner {
    private static final int ROOT = 0;
    private static final String USER = "unix:uid";
    private static final String GROUP = "unix:gid";

    private FileOwner() {}

    /** Gives a new file to the owner of {@code folder}. Does nothing unless root owns the file. */
    public static void follow(Path made, Path folder) throws IOException {
        if (!OperatingSystem.hasModes(made)) {
            return;
        }
        Path owned = folder.toRealPath();
        int user = number(owned, USER);
        if (!isRoots(made) || user == ROOT) {
            return;
        }
        try {
            give(made, user, number(owned, GROUP));
        } catch (FileSystemException e) {
            // Root may lack permission in a container or on a network file system, and then keeps the file.
        }
    }

    /** Changes the owner, which requires root. Symlinks are not followed. */
    public static void give(Path path, int user, int group) throws IOException {
        Files.setAttribute(path, GROUP, group, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, USER, user, LinkOption.NOFOLLOW_LINKS);
    }

    public static boolean isRoots(Path path) throws IOException {
        return number(path, USER) == ROOT;
    }

    private static int number(Path path, String attribute) throws IOException {
        return (Integer) Files.getAttribute(path, attribute, LinkOption.NOFOLLOW_LINKS);
    }
}
