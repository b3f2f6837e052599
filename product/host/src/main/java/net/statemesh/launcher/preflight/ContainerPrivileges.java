// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;

/**
 * The privileges that root needs to run a zone, and that root in an unprivileged container lacks. The script {@code scripts/machine.sh}
 * makes the same checks before a checkout is built.
 */
final class ContainerPrivileges {
    /** Numbers from linux/capability.h. */
    private static final int CAP_NET_ADMIN = 12;

    private static final int CAP_SYS_ADMIN = 21;

    /** Only the initial user namespace maps all user IDs. */
    private static final String ALL_USER_IDS = "4294967295";

    private ContainerPrivileges() {}

    static void require() throws IOException {
        Path cgroups = Path.of("/sys/fs/cgroup");
        List<String> missing = missing(
                Files.readString(Path.of("/proc/self/status")),
                Files.readString(Path.of("/proc/self/uid_map")),
                Files.isWritable(
                        Files.exists(cgroups.resolve("cgroup.controllers")) ? cgroups : cgroups.resolve("memory")));
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.KERNEL_LACKS,
                    "a zone cannot run here, because root lacks privileges. This is usually an unprivileged container.",
                    missing,
                    List.of("run the command on the host, in a virtual machine, or in a privileged container"));
        }
    }

    /** Returns a sentence for each missing privilege, given the content of two files in {@code /proc/self}. */
    static List<String> missing(String status, String uidMap, boolean cgroupsWritable) {
        long capabilities = status.lines()
                .filter(line -> line.startsWith("CapEff:"))
                .mapToLong(line -> Long.parseUnsignedLong(
                        line.substring("CapEff:".length()).strip(), 16))
                .findFirst()
                .orElse(0);
        List<String> missing = new ArrayList<>();
        if (!uidMap.strip().endsWith(ALL_USER_IDS)) {
            missing.add("The user root is mapped to an unprivileged user by a user namespace.");
        }
        if ((capabilities >> CAP_SYS_ADMIN & 1) == 0) {
            missing.add("The capability CAP_SYS_ADMIN is missing.");
        }
        if ((capabilities >> CAP_NET_ADMIN & 1) == 0) {
            missing.add("The capability CAP_NET_ADMIN is missing.");
        }
        if (!cgroupsWritable) {
            missing.add("The control groups in /sys/fs/cgroup are missing or read-only.");
        }
        return missing;
    }
}
