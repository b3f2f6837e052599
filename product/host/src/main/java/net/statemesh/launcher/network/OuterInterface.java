// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.datapath.kernel.KernelException;
import net.statemesh.datapath.kernel.LinkNames;
import net.statemesh.datapath.kernel.Shield;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.process.Command;

/** An external interface of this machine, and its {@link Shield}. */
public final class OuterInterface {

    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final Path COOKIES = Path.of("/proc/sys/net/ipv4/tcp_syncookies");
    /** {@code ARPHRD_ETHER}. */
    private static final String ETHERNET = "1";

    private final String name;
    private final int index;
    private final Path bpfFiles = bpfFiles();

    public OuterInterface(String name) throws IOException {
        this.name = name;
        Path type = INTERFACES.resolve(name).resolve("type");
        OptionalInt found = LinkNames.index(name);
        if (found.isEmpty()
                || !Files.exists(type)
                || !Files.readString(type).strip().equals(ETHERNET)) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "INTERFACE is '" + name
                            + "'; the accepted value is the name of an Ethernet interface of this machine.",
                    "ip route show default");
        }
        index = found.getAsInt();
    }

    /** Returns the local address behind one of the machine's public addresses. Connecting sends no packet. */
    public static InetAddress localAddress(String publicAddress) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(publicAddress, 1));
            return socket.getLocalAddress();
        }
    }

    /** Returns the name of the interface that receives the traffic for one of the machine's public addresses. */
    public static String nameOf(String publicAddress) throws IOException {
        NetworkInterface found = NetworkInterface.getByInetAddress(localAddress(publicAddress));
        if (found == null) {
            throw new IOException("no interface receives the traffic for " + publicAddress);
        }
        return found.getName().replaceFirst(":.*", "");
    }

    /** Pins are named by interface index, so a machine in a network namespace must not share them with its host. */
    private static Path bpfFiles() throws IOException {
        Path own = Path.of("/proc/self/ns/net");
        Path first = Path.of("/proc/1/ns/net");
        return Files.exists(first) && Files.isSameFile(own, first)
                ? Path.of("/sys/fs/bpf")
                : Path.of("/run/statemesh-bpf-" + Files.getAttribute(own, "unix:ino"));
    }

    private Path pins() {
        return bpfFiles.resolve("statemesh-shield");
    }

    public boolean isShielded() {
        return Shield.isPinned(pins(), index);
    }

    public void raise(Shield.Settings settings) throws IOException, InterruptedException {
        raise(settings, true);
    }

    /**
     * Attaches the filter, and turns on the kernel's SYN cookies, which it needs.
     *
     * @param inDriver whether to prefer native XDP, for which many drivers reset the link
     */
    public void raise(Shield.Settings settings, boolean inDriver) throws IOException {
        if (!Files.readString(Path.of("/proc/self/mounts")).contains(" " + bpfFiles + " bpf ")) {
            Command.run(List.of(
                    "mount",
                    "-t",
                    "bpf",
                    "-o",
                    "mode=700",
                    "bpf",
                    Files.createDirectories(bpfFiles).toString()));
        }
        boolean hasDevice = inDriver && Files.exists(INTERFACES.resolve(name).resolve("device"));
        withShield(shield -> {
            shield.raise(settings, hasDevice);
            return true;
        });
        if (Files.exists(COOKIES) && Files.readAllLines(COOKIES).equals(List.of("0"))) {
            Files.writeString(COOKIES, "1");
        }
    }

    /** Says whether it had one. */
    public boolean lower() {
        return withShield(Shield::lower);
    }

    public Optional<Map<Shield.Outcome, Long>> counts() {
        return withShield(Shield::counts);
    }

    private <T> T withShield(Function<Shield, T> work) {
        try {
            return work.apply(new Shield(pins(), index));
        } catch (KernelException e) {
            throw new StateMeshException(
                    LauncherErrors.KERNEL_LACKS,
                    "the shield of " + name + " failed: " + e.getMessage() + ".",
                    List.of(),
                    List.of("ip link show " + name, "uname -r, which should be 5.15 or later"),
                    e);
        }
    }
}
