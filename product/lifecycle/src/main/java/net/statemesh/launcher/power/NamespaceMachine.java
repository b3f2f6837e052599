// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.power;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.service.InstalledServices;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.cgroup.ZoneCgroups;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.network.NodeMounts;
import net.statemesh.launcher.network.Underlay;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.program.NodeShare;
import net.statemesh.node.volume.Mount;

/**
 * A machine of {@code up --engine kubernetes}: a network namespace, a mount namespace and a cgroup. It has its own copies of the folders that
 * StateMesh writes, so the commands for real machines run in it unchanged.
 */
public record NamespaceMachine(ZoneFolder folder, ZoneRecord zone, NodeRecord node) {
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(30);
    private static final int EVIDENCE_LINES = 20;

    /**
     * The overlays only provide mount points, so that none is created on the host. A kubelet overwrites kernel settings that are not
     * namespaced, so it gets plain files in their place. A user namespace can mount /proc only if one copy has nothing mounted over it.
     */
    private static final String MOUNTS = """
            set -e
            [ ! -e /run/machine/ready ] || exit 0
            mkdir -p /run/machine/disk && cd /run/machine && mount --bind "$1" disk
            mkdir -p upper/etc && cp -L /etc/resolv.conf /etc/hosts upper/etc || true
            for each in etc var/lib; do
              mkdir -p upper/$each work/$each
              mount -t overlay -o lowerdir=/$each,upperdir=$PWD/upper/$each,workdir=$PWD/work/$each machine /$each
            done
            for each in etc/statemesh var/lib/statemesh var/lib/kubelet var/log; do
              mkdir -p disk/$each /$each
              mount --bind disk/$each /$each
            done
            for each in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
              [ -e /proc/sys/$each ] || continue
              cat /proc/sys/$each > ${each##*/}
              mount --bind ${each##*/} /proc/sys/$each
            done
            mkdir sys proc
            mount -t proc proc proc
            mount -t sysfs sysfs sys
            for each in class/net devices/virtual/net; do mount --bind sys/$each /sys/$each; done
            mount --make-rshared /
            : > ready
            """;

    private static final String JOIN_CGROUPS =
            "while [ \"$1\" != -- ]; do echo $$ > \"$1\" || exit 126; shift; done; shift; exec \"$@\"";

    /** Returns the first control machine, the nodes, and then the further machines that have a disk. */
    public static List<NamespaceMachine> all(ZoneFolder folder, ZoneRecord zone) {
        NetworkPlan plan = new NetworkPlan(zone.network(), zone.nodes().size());
        Stream<NodeRecord> extras = Stream.ofNullable(folder.nodes().toFile().list())
                .flatMap(Stream::of)
                .sorted()
                .flatMap(name -> plan.extra(name).stream());
        return Stream.concat(plan.machines().stream(), extras)
                .map(node -> new NamespaceMachine(folder, zone, node))
                .toList();
    }

    /** Boots a further machine in a zone that runs. A new one has an empty disk. */
    public static NamespaceMachine add(ZoneFolder folder, ZoneRecord zone, String name) throws IOException {
        NodeRecord node = new NetworkPlan(zone.network(), zone.nodes().size())
                .extra(name)
                .orElseThrow(() -> new StateMeshException(
                        LauncherErrors.BAD_OPTION,
                        "the machine name '" + name + "' is not accepted.",
                        "use one of " + NetworkPlan.EXTRA_NAMES));
        long memoryBytes = NodeShare.memoryBytes(1);
        ZoneCgroups cgroups = new ZoneCgroups(zone.network());
        NamespaceMachine machine = new NamespaceMachine(folder, zone, node);
        cgroups.ensure(
                Stream.concat(all(folder, zone).stream(), Stream.of(machine))
                        .map(NamespaceMachine::name)
                        .distinct()
                        .toList(),
                memoryBytes,
                memoryBytes);
        cgroups.prefer(name, zone.nodes().size() + 1);
        if (name.startsWith("guest-")) {
            cgroups.delegatePods(name);
        }
        machine.boot();
        return machine;
    }

    /** The machine of this name, in a zone that runs. */
    public static NamespaceMachine named(ZoneFolder folder, String name) throws IOException {
        ZoneRecord zone = ZoneRecord.in(folder);
        return new NamespaceMachine(folder, zone, VirtualNode.find(folder, zone, name));
    }

    public String name() {
        return node.name();
    }

    /** Where the host sees a file of the machine. */
    public Path onHost(Path inside) {
        return folder.node(name()).resolve(Path.of("/").relativize(inside));
    }

    /** The records and logs of the machine's services, as the host sees them. */
    public ZoneFolder services() {
        return new ZoneFolder(onHost(Path.of("/var/lib/statemesh/services")));
    }

    public boolean hasPower() throws IOException {
        return Mount.isOn(folder.mountNamespace(name()));
    }

    /** Creates what the machine loses with its power, and starts its installed services. Does nothing to a running machine. */
    public void boot() throws IOException {
        Underlay.plug(zone.network(), node);
        NodeMounts.ensure(folder, List.of(name()));
        Command.run(inside(List.of(
                "sh",
                "-c",
                MOUNTS,
                "sh",
                Files.createDirectories(folder.node(name())).toString())));
        if (!new InstalledServices(services().root()).all().isEmpty()) {
            statemesh(List.of("host", "start"), _ -> {});
        }
    }

    /** Stops all machines of a zone in order. Containers get at most {@code grace} to exit. */
    public static void shutDownAll(ZoneFolder folder, ZoneRecord zone, Duration grace) throws IOException {
        for (NamespaceMachine machine : all(folder, zone)) {
            MachineShutdown.stopPods(machine.services(), grace);
            MachineShutdown.flushVolumes(folder.mountNamespace(machine.name()));
        }
        for (NamespaceMachine machine : all(folder, zone)) {
            MachineShutdown.stopServices(machine.services());
        }
    }

    /** Prepares a command that runs in the machine, with {@code statemesh} on its PATH. */
    public ProcessBuilder process(List<String> command) throws IOException {
        if (!hasPower()) {
            throw new StateMeshException(
                    LauncherErrors.NO_POWER, name() + " is powered off.", "statemesh dev node start " + name());
        }
        ProcessBuilder process = new ProcessBuilder(inside(command));
        process.environment()
                .keySet()
                .removeIf(variable -> variable.matches("SUDO_.*|STATEMESH_.*|KUBECONFIG|ETH_RPC_URL|XDG_.*"));
        process.environment().put("HOME", "/var/lib/statemesh");
        process.environment()
                .put(
                        "PATH",
                        Product.running().root().resolve("bin")
                                + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        return process;
    }

    /** Runs a StateMesh command in the machine, and passes on each line of its output. */
    public void statemesh(List<String> arguments, Consumer<String> output) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("timeout", "--foreground", Long.toString(COMMAND_TIMEOUT.toSeconds()), "statemesh"));
        command.addAll(arguments);
        Process process = process(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .start();
        Deque<String> last = new ArrayDeque<>();
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            lines.lines().forEach(line -> {
                output.accept(line);
                last.addLast(line);
                if (last.size() > EVIDENCE_LINES) {
                    last.removeFirst();
                }
            });
        }
        if (process.onExit().join().exitValue() != 0) {
            throw new StateMeshException(
                    LauncherErrors.COMMAND_FAILED,
                    "'statemesh " + String.join(" ", arguments.subList(0, 2)) + "' failed on " + name() + ".",
                    List.copyOf(last),
                    List.of(
                            "statemesh dev node exec " + name() + " -- statemesh host status",
                            "run the same command again to resume, or stop the zone: statemesh down"));
        }
    }

    private List<String> inside(List<String> command) throws IOException {
        List<String> words = new ArrayList<>(List.of("sh", "-c", JOIN_CGROUPS, "sh"));
        ZoneCgroups.membershipFiles(new ZoneCgroups(zone.network()).systemPath(name()))
                .forEach(file -> words.add(file.toString()));
        words.addAll(List.of(
                "--", "nsenter", "--net=/run/netns/" + node.namespace(), "--mount=" + folder.mountNamespace(name())));
        words.addAll(command);
        return words;
    }
}
