// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.EgressTraffic;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.host.NftTable;
import net.statemesh.node.process.SystemCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The interface and the nftables table of either end. WireGuard accepts Internet addresses from only one peer, so
 * packets cross the mesh inside VXLAN-GPE, which reaches every gateway on every path.
 */
public final class EgressTunnel {
    static final int PORT = 21_837;

    /** The family includes IPv6, on which the kernel also opens the port. */
    static final NftTable TABLE = new NftTable("inet", "statemesh-egress", "to_host");

    private static final String DEVICE = EgressTraffic.INTERFACE;
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4/conf");
    private static final int MTU_BYTES = 1360;
    private static final int COALESCING_NANOS = 200_000;
    private static final Logger LOG = LoggerFactory.getLogger(EgressTunnel.class);

    private EgressTunnel() {}

    /** Replaces the rules, and then opens the port that they guard. Named sets keep their elements. */
    static void install(ZoneAddresses zone, Ipv4Range address, String chains) throws IOException {
        NftTable.apply(
                """
                define tunnel = "%s"
                define port = %s
                define zone = %s
                define control = %s
                define address = %s
                define admitted = %s
                add table %7$s
                flush table %7$s
                table %7$s {
                %8$s}
                """.formatted(DEVICE, PORT, zone.range(), zone.control(), address, EgressTraffic.MARK, TABLE, chains));
        if (!exists()) {
            run("ip link add %s type vxlan external gpe dstport %s".formatted(DEVICE, PORT), "");
            coalesceSegments();
        }
        // Loose source validation needs an interface with an address.
        Files.writeString(SETTINGS.resolve(DEVICE).resolve("rp_filter"), "2");
        Files.writeString(SETTINGS.resolve(DEVICE).resolve("forwarding"), "1");
        run(
                "ip -batch -",
                "address replace %1$s dev %2$s\nlink set %2$s mtu %3$s up\n".formatted(address, DEVICE, MTU_BYTES));
    }

    /**
     * wireguard-go delivers packets one by one, so the kernel merges TCP segments only if it may wait for the next. The
     * mounted sysfs can belong to another network namespace.
     */
    private static void coalesceSegments() {
        try {
            run(
                    "unshare --mount sh -e",
                    "mount -t sysfs sysfs /sys/class; echo %s >/sys/class/class/net/%s/gro_flush_timeout"
                            .formatted(COALESCING_NANOS, DEVICE));
        } catch (StateMeshException e) {
            LOG.warn("the egress tunnel works without receive offload: {}", e.getMessage());
        }
    }

    static boolean exists() {
        return Files.exists(SETTINGS.resolve(DEVICE));
    }

    static boolean isIntact() {
        return exists() && TABLE.isIntact();
    }

    static boolean machineIsRouter() throws IOException {
        return !Files.readAllLines(SETTINGS.resolve("all/forwarding")).contains("0");
    }

    /** Leaves the global setting alone, so that it still shows whether the administrator wants a router. */
    static void forwardReplies(boolean enabled) throws IOException {
        if (machineIsRouter()) {
            return;
        }
        try (Stream<Path> links = Files.list(SETTINGS)) {
            for (Path link : links.toList()) {
                if (!link.getFileName().toString().matches("all|default|lo|smesh.*|smregion.*")) {
                    Files.writeString(link.resolve("forwarding"), enabled ? "1" : "0");
                }
            }
        }
    }

    /** Removes what a node or a gateway has left in the kernel. It can be repeated. */
    public static void remove() throws IOException {
        PolicyRoutes.NONE.replace(PolicyRoutes.read());
        if (exists()) {
            forwardReplies(false);
            run("ip link delete " + DEVICE, "");
        }
        TABLE.remove();
    }

    /** Puts a set into a rule. An empty set, which nft rejects, matches nothing and so needs no rule. */
    static String rule(String template, Stream<?> elements) {
        String listed = elements.map(Object::toString).distinct().sorted().collect(Collectors.joining(", "));
        return listed.isEmpty() ? "" : template.replace("{}", "{ " + listed + " }");
    }

    /** Omits ranges that lie within others, because nft rejects overlaps. */
    static Stream<Ipv4Range> disjoint(Collection<Ipv4Range> ranges) {
        return ranges.stream()
                .filter(range -> ranges.stream().noneMatch(other -> !other.equals(range) && other.contains(range)));
    }

    static String run(String command, String input) {
        return SystemCommand.output(NodeErrors.NETWORK, List.of(command.split(" ", -1)), input);
    }
}
