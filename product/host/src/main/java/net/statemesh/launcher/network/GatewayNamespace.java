// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;

/** The network namespace in which a local zone's gateway runs, as if on a machine of its own. {@link Underlay#remove} removes it. */
public record GatewayNamespace(int octet) {
    public String name() {
        return NetworkPlan.namespacePrefix(octet) + "gateway";
    }

    public String address() {
        return "10." + octet + ".0.3";
    }

    public ZoneAddresses addresses() {
        return new ZoneAddresses(Ipv4Range.of(NetworkPlan.zoneOf(octet)));
    }

    /** Connects the gateway to the zone's bridge, and routes the nodes' marked packets to it. It can be repeated. */
    public void ensure(List<NodeRecord> nodes) {
        NetworkPlan plan = new NetworkPlan(octet, nodes.size());
        Path namespace = Path.of("/run/netns", name());
        String link = plan.bridge() + "-gw";
        if (!Files.exists(namespace)) {
            Command.run(List.of("ip", "netns", "add", name()));
        }
        if (!Files.exists(Path.of("/sys/class/net", link))) {
            // A bridge takes the lowest address of its ports, and must keep the one that running nodes know.
            Command.run(
                    List.of("ip", "-batch", "-"),
                    "link add %s address fe:ff:ff:ff:ff:ff master %s up type veth peer name eth0 netns %s\n"
                            .formatted(link, plan.bridge(), name()));
        }
        List<String> inside = new ArrayList<>(List.of(
                "link set lo up",
                "address replace " + address() + "/24 dev eth0",
                "link set eth0 up",
                "route replace default via " + plan.rootAddress()));
        for (NodeRecord node : nodes) {
            inside.add("route replace " + node.podRange() + " via " + node.address());
            ip(node.namespace(), "route replace default via " + address() + " table " + RegionTraffic.MARK);
            if (ip(node.namespace(), "rule show priority " + RegionTraffic.MARK).isBlank()) {
                ip(node.namespace(), "rule add priority %1$s fwmark %1$s lookup %1$s".formatted(RegionTraffic.MARK));
            }
        }
        ip(name(), String.join("\n", inside));
        Command.run(List.of("nsenter", "--net=" + namespace, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward"));
    }

    private static String ip(String namespace, String commands) {
        return Command.run(List.of("ip", "-n", namespace, "-batch", "-"), commands + "\n");
    }
}
