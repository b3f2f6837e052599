// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;
import net.statemesh.storage.ublk.UblkControl;

/** Runs commands on the machine that mounts the volumes. */
public final class NodeMachine {
    /** A node that shares its kernel. It avoids ublk, whose devices would outlive the node's processes. */
    public static final NodeMachine VIRTUAL = new NodeMachine(List.of(), List.of(), false);

    /** A dedicated machine, on which this process runs outside any container. */
    public static final NodeMachine WHOLE = new NodeMachine(List.of(), List.of(), true);

    /** The only executable that the container image must include. */
    public static final String NSENTER = "/usr/bin/nsenter";

    private static final int NO_SUCH_PROGRAM = 127;

    /** Joins the cgroups (v1 or v2) of process $0, and then executes the command. */
    private static final String JOIN_GROUPS = """
            while IFS=: read -r _ controllers group; do
              hierarchy=/sys/fs/cgroup/${controllers#name=}
              [ -e "$hierarchy/cgroup.procs" ] || hierarchy=${hierarchy}unified
              [ ! -e "$hierarchy" ] || echo $$ >"$hierarchy$group/cgroup.procs" || exit
            done <"/proc/$0/cgroup"
            exec "$@"
            """;

    @FunctionalInterface
    interface Runner {
        SystemProgram.Result run(List<String> words) throws IOException, InterruptedException;
    }

    private final Runner runner;
    private final List<String> entering;
    private final List<String> outliving;
    private final boolean hasOwnKernel;

    private NodeMachine(List<String> entering, List<String> outliving, boolean hasOwnKernel) {
        this(words -> SystemProgram.of(new ProcessBuilder(words)).run(), entering, outliving, hasOwnKernel);
    }

    NodeMachine(Runner runner, List<String> entering, List<String> outliving, boolean hasOwnKernel) {
        this.runner = runner;
        this.entering = entering;
        this.outliving = outliving;
        this.hasOwnKernel = hasOwnKernel;
    }

    /**
     * Returns the host of a privileged container with host PIDs. This must be the container's first process, so that
     * its parent is the runtime's shim. The shim has the kubelet's mounts, and its cgroup outlives containers and
     * runtime restarts.
     */
    public static NodeMachine aroundContainer() {
        String shim =
                Long.toString(ProcessHandle.current().parent().orElseThrow().pid());
        return new NodeMachine(
                List.of(
                        NSENTER,
                        "--target",
                        shim,
                        "--mount",
                        "--cgroup",
                        "/usr/bin/env",
                        "-i",
                        "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
                List.of("sh", "-c", JOIN_GROUPS, shim),
                true);
    }

    public boolean sharesKernel() {
        return !hasOwnKernel;
    }

    boolean hasUblk() {
        return hasOwnKernel && UblkControl.isThere();
    }

    /** Returns the command's output. On failure, the exception contains its stderr. */
    String run(Object... command) throws IOException, InterruptedException {
        return output(command[0], attempt(List.of(), command));
    }

    /** Runs a program whose children are to outlive the storage service. */
    void launch(Object... command) throws IOException, InterruptedException {
        output(command[0], attempt(outliving, command));
    }

    boolean succeeds(Object... command) throws IOException, InterruptedException {
        return attempt(List.of(), command).succeeded();
    }

    boolean isMounted(Path point) throws IOException, InterruptedException {
        return !Files.notExists(point) && succeeds("findmnt", "--mountpoint", point);
    }

    /** The per-mount options of the topmost mount at {@code point}, such as {@code ro} and {@code noatime}. */
    List<String> mountOptions(Path point) throws IOException, InterruptedException {
        String mounts = run("findmnt", "--noheadings", "--output", "VFS-OPTIONS", "--mountpoint", point);
        return List.of(mounts.substring(mounts.lastIndexOf('\n') + 1).strip().split(",", -1));
    }

    /** Never unmounts lazily: writers must not continue while another node gets the volume. */
    void unmount(Path point) throws IOException, InterruptedException {
        // A volume can be mounted on top of its standby folder.
        while (isMounted(point)) {
            run("umount", point);
        }
    }

    private SystemProgram.Result attempt(List<String> before, Object... command)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(entering);
        words.addAll(before);
        Stream.of(command).map(String::valueOf).forEach(words::add);
        return runner.run(words);
    }

    private static String output(Object program, SystemProgram.Result result) throws IOException {
        if (result.exitCode() == NO_SUCH_PROGRAM) {
            throw new IOException("the node has no " + program + ": install xfsprogs, qemu-utils and libnbd-bin there");
        }
        if (!result.succeeded()) {
            throw new IOException(program
                    + (result.late() ? " timed out: " : " failed: ")
                    + result.errors().strip());
        }
        return result.output().strip();
    }
}
