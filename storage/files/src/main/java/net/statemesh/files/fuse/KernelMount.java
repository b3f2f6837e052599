// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FilesErrors;

/** The kernel's mount table. Unmounting needs CAP_SYS_ADMIN. */
public final class KernelMount {
    public static final String TYPE = "fuse.statemesh";
    private static final int FORCE_AND_DETACH = 1 | 2;
    private static final int DEVICE_FIELD = 2;
    private static final int POINT_FIELD = 4;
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

    public static boolean isMounted(Path mountPoint) throws IOException {
        return device(mountPoint).isPresent();
    }

    /**
     * Lets the kernel read ahead by one request of the largest size, instead of 128 KiB. The response to INIT can only
     * lower this limit, so it must have been sent.
     */
    public static void raiseReadAhead(Path mountPoint) throws IOException {
        Optional<String> device = device(mountPoint);
        if (device.isPresent()) {
            Files.writeString(
                    Path.of("/sys/class/bdi", device.get(), "read_ahead_kb"),
                    Integer.toString(FuseDevice.MAX_IO_BYTES >> 10));
        }
    }

    /** Returns MAJOR:MINOR from the mount table, because stat(2) would block while no daemon runs. */
    private static Optional<String> device(Path mountPoint) throws IOException {
        Path parent = mountPoint.getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            return Optional.empty();
        }
        String wanted = parent.toRealPath().resolve(mountPoint.getFileName()).toString();
        return new String(Files.readAllBytes(Path.of("/proc/self/mountinfo")), UTF_8)
                .lines()
                .filter(line -> line.contains(" - " + TYPE + " "))
                .map(line -> line.split(" ", -1))
                .filter(fields -> unescape(fields[POINT_FIELD]).equals(wanted))
                .map(fields -> fields[DEVICE_FIELD])
                .findFirst();
    }

    private static String unescape(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }
}
