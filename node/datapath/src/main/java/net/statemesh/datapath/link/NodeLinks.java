// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.link;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.datapath.kernel.KernelException;
import net.statemesh.datapath.kernel.LinkNames;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.SystemProgram;

/**
 * Manages the veth pairs between a node and its pods, in this process's network namespace. Each pod has its own pair
 * with the node as its only neighbour, so pods share no layer 2 segment.
 */
public final class NodeLinks {
    private static final Path NETWORK = Path.of("/proc/sys/net/ipv4");
    /** Earlier versions put pods on this bridge, and those that still run stay there. */
    private static final Path EARLIER_BRIDGE = NETWORK.resolve("conf/cni0/proxy_arp");
    /** The metric of the fallback route, which rejects unassigned pod addresses instead of forwarding them. */
    private static final int FALLBACK_METRIC = 4096;

    private final Ipv4Range gateway;
    private final Ipv4Range pods;
    private final int mtuBytes;

    /**
     * Manages one node's interfaces.
     *
     * @param pods the pod range, whose second address is the gateway
     * @param mtuBytes the MTU between nodes
     */
    public NodeLinks(Ipv4Range pods, int mtuBytes) {
        this.pods = pods;
        this.gateway = new Ipv4Range(pods.first() + 1, Integer.SIZE);
        this.mtuBytes = mtuBytes;
    }

    public Ipv4Range gateway() {
        return gateway;
    }

    /** Returns the MAC address of the node's end of every pair. */
    public String mac() {
        return mac(gateway);
    }

    public static void raiseLoopback(String namespace) {
        run(List.of("nsenter", "--net=" + namespace, "ip", "link", "set", "lo", "up"), "");
    }

    /** Adds the gateway address and sets the kernel's parameters. It is idempotent. */
    public void prepare() {
        run(List.of("ip", "-batch", "-"), """
                address replace %s/32 dev lo
                route replace unreachable %s metric %d
                """.formatted(gateway, pods, FALLBACK_METRIC));
        set(NETWORK.resolve("ip_forward"), 1);
        // While the node's DNS server is down, only an ICMP error makes a pod ask the next server without a timeout.
        set(NETWORK.resolve("icmp_ratelimit"), 0);
        if (Files.exists(EARLIER_BRIDGE)) {
            set(EARLIER_BRIDGE, 1);
        }
    }

    /**
     * Removes the address and the route of {@link #prepare()}, if they exist. Forwarding stays on, because other
     * software may need it.
     */
    public void removeGateway() {
        run(List.of("ip", "-batch", "-"), """
                address flush dev lo to %s/32
                route replace unreachable %2$s metric %3$d
                route delete unreachable %2$s metric %3$d
                """.formatted(gateway, pods, FALLBACK_METRIC));
    }

    /**
     * Creates a pod's veth pair, after {@link #prepare()}. Arguments reach {@code ip} unescaped. On failure, the caller
     * removes the pair.
     *
     * @param outer the name of the node's end
     * @param inner the name of the pod's end, usually {@code eth0}
     * @param namespace the path of the pod's network namespace
     * @return the MAC address of the pod's end
     */
    public String connect(String outer, String inner, String namespace, Ipv4Range address) {
        remove(outer);
        run(List.of("ip", "-batch", "-"), String.join("\n", outside(outer, inner, namespace, address)));
        run(List.of("nsenter", "--net=" + namespace, "ip", "-batch", "-"), String.join("\n", inside(inner, address)));
        return mac(address);
    }

    /** Deletes a veth pair if it exists. */
    public void remove(String outer) {
        try {
            if (exists(outer)) {
                run(List.of("ip", "link", "delete", outer), "");
            }
        } catch (KernelException e) {
            // It may have been deleted concurrently, with the namespace or by another request.
            if (exists(outer)) {
                throw e;
            }
        }
    }

    public boolean exists(String outer) {
        return LinkNames.index(outer).isPresent();
    }

    private List<String> outside(String outer, String inner, String namespace, Ipv4Range address) {
        return List.of(
                "link add %s mtu %d address %s type veth peer name %s mtu %d address %s netns %s"
                        .formatted(outer, mtuBytes, mac(gateway), inner, mtuBytes, mac(address), namespace),
                "link set %s up".formatted(outer),
                "neighbour replace %s lladdr %s dev %s nud permanent".formatted(address, mac(address), outer),
                "route replace %s/32 dev %s src %s".formatted(address, outer, gateway));
    }

    /** The datapath drops IPv6, so the pod gets no IPv6 address that would cause timeouts. */
    private List<String> inside(String inner, Ipv4Range address) {
        return List.of(
                "link set %s addrgenmode none".formatted(inner),
                "address replace %s/32 dev %s".formatted(address, inner),
                "link set %s up".formatted(inner),
                "neighbour replace %s lladdr %s dev %s nud permanent".formatted(gateway, mac(gateway), inner),
                "route replace %s dev %s scope link".formatted(gateway, inner),
                "route replace default via %s dev %s".formatted(gateway, inner));
    }

    /** Derives a locally administered MAC address from an IPv4 address. */
    private static String mac(Ipv4Range address) {
        int bits = address.first();
        return "0a:58:%02x:%02x:%02x:%02x".formatted(bits >>> 24, bits >>> 16 & 0xff, bits >>> 8 & 0xff, bits & 0xff);
    }

    private static void set(Path setting, int value) {
        try {
            Files.writeString(setting, value + "\n");
        } catch (IOException e) {
            throw new KernelException("cannot set " + setting + " to " + value, e);
        }
    }

    private static void run(List<String> command, String input) {
        try {
            SystemProgram.Result ended = SystemProgram.of(command).input(input).run();
            if (!ended.succeeded()) {
                throw new KernelException("'" + String.join(" ", command) + "' failed: "
                        + ended.output().strip());
            }
        } catch (IOException e) {
            throw new KernelException("'" + String.join(" ", command) + "' cannot be run", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KernelException("interrupted while a pod was being connected", e);
        }
    }
}
