// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** Network, mount and PID namespaces. Closing the machine, or the end of this JVM, kills everything in them. */
public final class Machine implements AutoCloseable {
    private final Process holder;

    Machine() throws IOException {
        holder = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        "--mount-proc",
                        "sh",
                        "-ec",
                        """
                mount -t tmpfs run /run
                ip link set lo up
                echo 1 >/proc/sys/net/ipv4/ip_forward
                echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter
                echo ready
                exec cat
                """)
                .redirectErrorStream(true)
                .start();
        String line = holder.inputReader().readLine();
        if (!"ready".equals(line)) {
            throw new IOException("a machine cannot be created: " + line);
        }
    }

    /** Returns the path at which this JVM finds a file of the machine. */
    public Path file(String absolute) {
        return Path.of("/proc/" + holder.pid() + "/root" + absolute);
    }

    /** Runs a script that must succeed, and returns its output. */
    public String sh(String script) throws IOException, InterruptedException {
        return checked(inside(List.of("sh", "-ec", script)));
    }

    /** Starts a program in the background, and returns its PID in the machine. */
    public String spawn(String command, Path log) throws IOException, InterruptedException {
        return sh(command + " >>" + log + " 2>&1 </dev/null & echo $!");
    }

    public boolean reaches(String address) throws IOException, InterruptedException {
        return sh("ping -c 1 -W 1 " + address + " >/dev/null 2>&1 && echo yes || echo no")
                .equals("yes");
    }

    /** Connects an interface of this machine to one of another. */
    void cable(String own, Machine other, String theirs, int mtu) throws IOException, InterruptedException {
        checked(List.of(
                "nsenter",
                "--net",
                "--target",
                Long.toString(holder.pid()),
                "sh",
                "-ec",
                "ip link add %s mtu %s up type veth peer name %s mtu %s netns %s"
                        .formatted(own, mtu, theirs, mtu, other.holder.pid())));
        other.sh("ip link set " + theirs + " up");
    }

    private List<String> inside(List<String> command) {
        return Stream.concat(
                        Stream.of(
                                "nsenter",
                                "--net",
                                "--mount",
                                "--target",
                                Long.toString(holder.pid()),
                                "--pid=/proc/" + holder.pid() + "/ns/pid_for_children"),
                        command.stream())
                .toList();
    }

    private static String checked(List<String> command) throws IOException, InterruptedException {
        SystemProgram.Result result = SystemProgram.of(command).run();
        if (!result.succeeded()) {
            throw new IOException(command.getLast() + " failed: " + result.output());
        }
        return result.output().strip();
    }

    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        holder.onExit().join();
    }
}
