// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.statemesh.node.container.Resources;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates one cgroup per pod below the node's cgroup, which enforces the combined limits of the pod's containers. A
 * limit that cannot be written is only logged.
 */
public final class PodCgroups {
    private static final Logger LOG = LoggerFactory.getLogger(PodCgroups.class);
    private static final long MAX_WEIGHT = 10_000;
    private static final long MAX_SHARES = 262_144;
    /** Limits a pod's processes and threads, so that a fork bomb cannot exhaust the machine's PIDs. */
    static final long MAX_PIDS_PER_POD = 4_096;
    /** The node's pods together get the machine's PID limit divided by this. */
    private static final long PIDS_SHARE = 4;

    private static final Path PID_MAX = Path.of("/proc/sys/kernel/pid_max");
    private static final long SMALLEST_PID_MAX = 32_768;
    private static final int MAX_NUMBER_BYTES = 32;

    /** In cgroup v2, a controller is available only if the parent enables it in {@code cgroup.subtree_control}. */
    private static final Set<String> CONTROLLERS = new TreeSet<>(Set.of("cpu", "memory", "pids"));

    private final CgroupLayout layout;
    private final String parent;
    private final ControlFiles files;

    /** {@code parent} is a path below each hierarchy, for example {@code /statemesh/node-1/pods}. */
    public PodCgroups(CgroupLayout layout, String parent) {
        this(layout, parent, ControlFiles.KERNEL);
    }

    PodCgroups(CgroupLayout layout, String parent, ControlFiles files) {
        this.layout = layout;
        this.parent = parent;
        this.files = files;
    }

    String parent() {
        return parent;
    }

    /** Returns the pod's cgroup path below each hierarchy. */
    public String path(Pod pod) {
        return path(pod.getMetadata().getUid());
    }

    public String path(String podUid) {
        return parent + "/pod" + podUid;
    }

    /** Creates the pod's cgroup with its limits. The runtime creates it in the remaining hierarchies. */
    public void create(Pod pod) {
        Resources.Limits limits = Resources.ofPod(pod.getSpec());
        String path = path(pod);
        if (layout.unified()) {
            enableAlong(parent);
        }
        write(make(layout.group("pids", parent)), "pids.max", String.valueOf(pidMax() / PIDS_SHARE));
        write(make(layout.group("pids", path)), "pids.max", String.valueOf(MAX_PIDS_PER_POD));
        if (layout.unified()) {
            version2(make(layout.group("", path)), limits);
        } else {
            version1(make(layout.group("cpu", path)), make(layout.group("memory", path)), limits);
        }
    }

    private void version2(Path group, Resources.Limits limits) {
        write(group, "cpu.weight", String.valueOf(weight(limits.cpuShares())));
        write(
                group,
                "cpu.max",
                limits.cpuQuotaMicros().map(String::valueOf).orElse("max") + " " + Resources.Limits.cpuPeriodMicros());
        write(group, "memory.max", limits.memory().map(String::valueOf).orElse("max"));
    }

    private void version1(Path cpu, Path memory, Resources.Limits limits) {
        write(cpu, "cpu.shares", String.valueOf(limits.cpuShares()));
        write(cpu, "cpu.cfs_period_us", String.valueOf(Resources.Limits.cpuPeriodMicros()));
        write(
                cpu,
                "cpu.cfs_quota_us",
                limits.cpuQuotaMicros().map(String::valueOf).orElse("-1"));
        write(
                memory,
                "memory.limit_in_bytes",
                limits.memory().map(String::valueOf).orElse("-1"));
    }

    /**
     * Creates the cgroups along a path and enables the controllers in each. They then stay enabled, because the kernel
     * does not let even systemd disable a controller that a descendant enables.
     */
    private void enableAlong(String path) {
        Path group = layout.root();
        enable(group);
        for (Path part : Path.of(path.substring(1))) {
            group = make(group.resolve(part));
            enable(group);
        }
    }

    /** Enables the controllers one by one, because the kernel applies a write entirely or not at all. */
    private void enable(Path group) {
        Set<String> missing = words(group.resolve("cgroup.controllers"));
        missing.retainAll(CONTROLLERS);
        missing.removeAll(words(group.resolve("cgroup.subtree_control")));
        missing.forEach(controller -> write(group, "cgroup.subtree_control", "+" + controller));
    }

    private static Set<String> words(Path file) {
        try {
            return new TreeSet<>(List.of(Files.readString(file).strip().split(" ", -1)));
        } catch (IOException e) {
            LOG.debug("{} cannot be read", file, e);
            return new TreeSet<>();
        }
    }

    /** Removes the pod's cgroup, which must have no processes, from every hierarchy. */
    public void remove(Pod pod) {
        layout.everywhere(path(pod)).forEach(PodCgroups::removeGroups);
    }

    private static long pidMax() {
        // The kernel returns the number only in the first read, so the buffer must hold all of it.
        try (InputStream number = Files.newInputStream(PID_MAX)) {
            return Long.parseLong(new String(number.readNBytes(MAX_NUMBER_BYTES), StandardCharsets.US_ASCII).strip());
        } catch (IOException | NumberFormatException e) {
            LOG.debug("{} cannot be read", PID_MAX, e);
            return SMALLEST_PID_MAX;
        }
    }

    /** Converts v1 shares (2 to 262144) to v2 weights (1 to 10000), as runc does. */
    private static long weight(long shares) {
        return 1 + (Math.min(shares, MAX_SHARES) - 2) * (MAX_WEIGHT - 1) / (MAX_SHARES - 2);
    }

    private Path make(Path group) {
        try {
            files.make(group);
            return group;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Only logs a failure, because a missing controller is not a reason to reject a pod. */
    private void write(Path group, String file, String value) {
        try {
            files.write(group.resolve(file), value);
        } catch (IOException e) {
            LOG.warn("cgroup={} file={} value={} not written: {}", group, file, value, String.valueOf(e.getMessage()));
        }
    }

    /** Removes only the folders. Control files cannot be deleted, and disappear with their cgroup. */
    private static void removeGroups(Path root) {
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult postVisitDirectory(Path group, @Nullable IOException failure)
                        throws IOException {
                    Files.deleteIfExists(group);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (NoSuchFileException e) {
            // It was never created in this hierarchy.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
