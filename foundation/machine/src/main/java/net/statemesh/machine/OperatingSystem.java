// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

/** The operating system of this process. Zones need Linux, but the CLI also runs on macOS and Windows. */
public final class OperatingSystem {
    private OperatingSystem() {}

    public static boolean isLinux() {
        return name().equals("Linux");
    }

    public static boolean isWindows() {
        return name().startsWith("Windows");
    }

    private static String name() {
        return System.getProperty("os.name", "");
    }
}
