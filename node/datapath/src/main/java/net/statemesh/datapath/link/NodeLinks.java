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
 * The links between a node and its pods, in the network namespace of this process. A pod has a link of its own, knows nobody but the node
 * behind it, and the node knows the way to each: there is no wire that pods share.
 */
public final class NodeLinks {
    private static final Path NETWORK = Path.of("/proc/sys/net/ipv4");
    /** Earlier versions had all pods of a node on this bridge; those that still run stay there. */
    private static final Path EARLIER_BRIDGE = NETWORK.resolve("conf/cni0/proxy_arp");
    /** After every other route: an address that no pod has is refused at once instead of being asked for elsewhere. */
    private static final int LAST = 4096;

    private final Ipv4Range gateway;
    private final Ipv4Range pods;
    private final int mtuBytes;

    /**
     * Links of one node.
     *
     * @param pods addresses of its pods; the first one after the range's own is the node's
     * @param mtuBytes of the network between the nodes
     */
    public NodeLinks(Ipv4Range pods, int mtuBytes) {
        this.pods = pods;
        this.gateway = new Ipv4Range(pods.first() + 1, Integer.SIZE);
        this.mtuBytes = mtuBytes;
    }

    /** Where pods send everything. */
    public Ipv4Range gateway() {
        return gateway;
    }

    /** Card of the node's end of each link. */
    public String mac() {
        return mac(gateway);
    }

    /** Brings up the link by which a pod talks to itself. */
    public static void raiseLoopback(String namespace) {
        run(List.of("nsenter", "--net=" + namespace, "ip", "link", "set", "lo", "up"), "");
    }

    /** Makes this machine the node that its pods send to; does nothing where it is. */
    public void prepare() {
        run(List.of("ip", "-batch", "-"), """
                address replace %s/32 dev lo
                route replace unreachable %s metric %d
                """.formatted(gateway, pods, LAST));
        set(NETWORK.resolve("ip_forward"));
        if (Files.exists(EARLIER_BRIDGE)) {
            set(EARLIER_BRIDGE);
        }
    }

    /** Removes the address and the route of {@link #prepare()}, if they exist. Forwarding stays on, because other software may need it. */
    public void removeGateway() {
        run(List.of("ip", "-batch", "-"), """
                address flush dev lo to %s/32
                route replace unreachable %2$s metric %3$d
                route delete unreachable %2$s metric %3$d
                """.formatted(gateway, pods, LAST));
    }

    /**
     * Gives a pod its link.
     *
     * @param outer name of the node's end
     * @param inner name of the pod's end, as a rule {@code eth0}
     * @param namespace file of the pod's network namespace
     * @return card of the pod's end
     */
    public String connect(String outer, String inner, String namespace, Ipv4Range address) {
        remove(outer);
        run(List.of("ip", "-batch", "-"), String.join("\n", outside(outer, inner, namespace, address)));
        run(List.of("nsenter", "--net=" + namespace, "ip", "-batch", "-"), String.join("\n", inside(inner, address)));
        return mac(address);
    }

    /** Takes a link away with both its ends; one that is not there is fine. */
    public void remove(String outer) {
        try {
            if (exists(outer)) {
                run(List.of("ip", "link", "delete", outer), "");
            }
        } catch (KernelException e) {
            // it may have gone meanwhile: with the pod's namespace, or by a second request
            if (exists(outer)) {
                throw e;
            }
        }
    }

    /** Whether the node has an end of that name. */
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

    /** Only IPv4 passes the walls, so the pod does not wait for answers to what it would ask by IPv6. */
    private List<String> inside(String inner, Ipv4Range address) {
        return List.of(
                "link set %s addrgenmode none".formatted(inner),
                "address replace %s/32 dev %s".formatted(address, inner),
                "link set %s up".formatted(inner),
                "neighbour replace %s lladdr %s dev %s nud permanent".formatted(gateway, mac(gateway), inner),
                "route replace %s dev %s scope link".formatted(gateway, inner),
                "route replace default via %s dev %s".formatted(gateway, inner));
    }

    /** A card's address that follows from the IPv4 one, marked as made up here. */
    private static String mac(Ipv4Range address) {
        int bits = address.first();
        return "0a:58:%02x:%02x:%02x:%02x".formatted(bits >>> 24, bits >>> 16 & 0xff, bits >>> 8 & 0xff, bits & 0xff);
    }

    private static void set(Path setting) {
        try {
            Files.writeString(setting, "1\n");
        } catch (IOException e) {
            throw new KernelException("cannot set " + setting + " to 1", e);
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
