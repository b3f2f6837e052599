// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FilesErrors;

/** The kernel's mount table. Unmounting needs CAP_SYS_ADMIN. */
public final class KernelMount {
    public static final String TYPE = "fuse.statemesh";
    private static final int FORCE_AND_DETACH = 1 | 2;
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private KernelMount() {}

    /** Does nothing if no file system of this type is mounted there. With {@code force}, all open files fail. */
    public static void unmount(Path mountPoint, boolean force) throws IOException {
        long result = isMounted(mountPoint) ? Libc.unmount(mountPoint, force ? FORCE_AND_DETACH : 0) : 0;
        if (result == -Libc.EBUSY) {
            throw new StateMeshException(
                    FilesErrors.BUSY,
                    mountPoint + " is in use.",
                    "stop the processes that `fuser -vm " + mountPoint + "` lists");
        }
        if (result < 0) {
            throw new StateMeshException(
                    FilesErrors.MOUNT,
                    mountPoint + " cannot be unmounted: " + Libc.describe(result) + ".",
                    "run the command as root");
        }
    }

    /** Reads the mount table, because stat(2) would block while no daemon runs. */
    public static boolean isMounted(Path mountPoint) throws IOException {
        Path parent = mountPoint.getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            return false;
        }
        String wanted = parent.toRealPath().resolve(mountPoint.getFileName()).toString();
        return new String(Files.readAllBytes(Path.of("/proc/self/mounts")), UTF_8)
                .lines()
                .map(line -> line.split(" ", -1))
                .anyMatch(
                        fields -> fields[2].equals(TYPE) && unescape(fields[1]).equals(wanted));
    }

    private static String unescape(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
