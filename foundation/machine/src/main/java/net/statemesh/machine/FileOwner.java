// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Whose a file is. What root makes in somebody's folder is that person's, as if he had made it himself. */
public final class FileOwner {
    private static final int ROOT = 0;
    private static final String USER = "unix:uid";
    private static final String GROUP = "unix:gid";

    private FileOwner() {}

    /** Gives what this process has just made to the owner of {@code folder}; of two ordinary users each keeps his own. */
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
            // the root of a container, or on a disk of the network, may not: then it stays his
        }
    }

    /** Gives a file or folder away, which only root can; a link itself, never what it leads to. */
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
