// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the processes of an upstream kubelet's pods by their cgroups. */
public final class PodProcesses {
    private static final Logger LOG = LoggerFactory.getLogger(PodProcesses.class);

    /** The cgroup driver of systemd writes underscores for hyphens. */
    private static final Pattern POD_CGROUP = Pattern.compile("pod([0-9a-f_-]{36})");

    private PodProcesses() {}

    /** Returns the pod's UID for a folder of {@code /proc}, or an empty string. */
    public static String podOf(Path process) {
        try {
            Matcher cgroup =
                    POD_CGROUP.matcher(Files.readString(process.resolve("cgroup"), StandardCharsets.ISO_8859_1));
            return cgroup.find() ? cgroup.group(1).replace('_', '-') : "";
        } catch (IOException _) {
            return ""; // The entry is no process, or the process has ended.
        }
    }

    /** Bypasses containerd, which takes seconds to stop a sandbox on a busy node and misses a container that is starting. */
    public static void kill(Path proc, Set<String> podUids) {
        ProcessHandle.allProcesses()
                .collect(Collectors.groupingBy(process -> podOf(proc.resolve(Long.toString(process.pid())))))
                .forEach((uid, processes) -> {
                    if (!uid.isEmpty() && podUids.contains(uid)) {
                        processes.forEach(ProcessHandle::destroyForcibly);
                        LOG.info("event=overdue-pod-killed uid={} processes={}", uid, processes.size());
                    }
                });
    }
}
