// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.nio.file.Path;

/** The operating system of this process. Zones need Linux, but the CLI also runs on macOS and Windows. */
public final class OperatingSystem {
    private OperatingSystem() {}

    public static boolean isLinux() {
        return name().equals("Linux");
    }

    public static boolean isWindows() {
        return name().startsWith("Windows");
    }

    /**
     * Whether a file has a Unix owner and mode. On Windows it has neither, and inherits the access control list of its
     * folder.
     */
    public static boolean hasModes(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static String name() {
        return System.getProperty("os.name", "");
    }
}
