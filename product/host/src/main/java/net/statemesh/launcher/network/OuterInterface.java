// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.io.IOException;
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

/** An interface of this machine by which the public comes, and its {@link Shield}. */
public final class OuterInterface {
    private static final Path BPF_FILES = Path.of("/sys/fs/bpf");
    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final Path COOKIES = Path.of("/proc/sys/net/ipv4/tcp_syncookies");
    /** {@code ARPHRD_ETHER}. */
    private static final String ETHERNET = "1";

    private final String name;
    private final int index;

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

    /** Switches the kernel's SYN cookies on, where they are off: the shield sends no others. */
    public void raise(Shield.Settings settings) throws IOException, InterruptedException {
        if (!Files.readString(Path.of("/proc/self/mounts")).contains(" " + BPF_FILES + " bpf ")) {
            Command.run(List.of("mount", "-t", "bpf", "bpf", BPF_FILES.toString()));
        }
        boolean hasDevice = Files.exists(INTERFACES.resolve(name).resolve("device"));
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
            return work.apply(new Shield(BPF_FILES.resolve("statemesh-shield"), index));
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
