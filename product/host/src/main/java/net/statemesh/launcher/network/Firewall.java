// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.process.Command;

/**
 * The machine's own firewall (ufw, firewalld, or plain rules), which usually drops what it does not know. Two ways must be open: nodes reach
 * the API server and the registry at the zone's address, and each other.
 */
public final class Firewall {
    /** The machine's firewall keeps the nodes of a zone from its API server and registry. */
    public static final ErrorCode FIREWALL_CLOSED = new ErrorCode("SM-UP-015", ErrorKind.USER);

    /** Whether frames on every bridge pass the rules for forwarded packets, as Docker and Kubernetes want it. */
    private static final Path BRIDGE_FILTER = Path.of("/proc/sys/net/bridge/bridge-nf-call-iptables");

    /** Dropped packets are never answered: how long a connection may take, on a busy machine and on a slow one. */
    private static final int USUAL_SECONDS = 2;

    private static final int MOST_SECONDS = 10;

    private Firewall() {}

    /** Opens both ways by rules of the zone's own; {@link #FIREWALL_CLOSED} with what to type when that does not help. */
    static void open(NetworkPlan plan) throws IOException {
        if (!bridgesAreFiltered() && isOpen(plan, USUAL_SECONDS)) {
            return;
        }
        IptablesRules.add(plan.octet());
        NftablesRules.add(plan.octet());
        FirewalldInterface.add(plan.bridge());
        if (!isOpen(plan, MOST_SECONDS)) {
            throw new StateMeshException(
                    FIREWALL_CLOSED,
                    "the firewall of this machine blocks the zone's nodes from its API server and registry at "
                            + plan.rootAddress() + ".",
                    List.of("no connection from " + plan.nodes().getFirst().address() + " to " + plan.rootAddress()),
                    List.of(
                            "allow incoming traffic on the interface " + plan.bridge() + ", then try again:",
                            "ufw allow in on " + plan.bridge(),
                            "or firewall-cmd --zone=trusted --add-interface=" + plan.bridge(),
                            "or iptables -I INPUT -i " + plan.bridge() + " -j ACCEPT"));
        }
    }

    /** Where the zone needed rules of its own, one more lets its pods in at the port of the API server. */
    public static void openApiToPods(int octet, int apiPort) {
        IptablesRules.addForApi(octet, apiPort);
        NftablesRules.addForApi(octet, apiPort);
    }

    /** Takes the zone's rules away. */
    static void forget(int octet) {
        IptablesRules.remove(octet);
        NftablesRules.remove(octet);
        FirewalldInterface.remove(NetworkPlan.bridgeOf(octet));
    }

    /** Whether the zone's first node reaches the machine. */
    public static boolean isOpen(NetworkPlan plan) throws IOException {
        return isOpen(plan, USUAL_SECONDS);
    }

    private static boolean isOpen(NetworkPlan plan, int seconds) throws IOException {
        NodeRecord node = plan.nodes().getFirst();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(plan.rootAddress()))) {
            return isCut(node)
                    || Command.attempt(List.of(
                                    "nsenter",
                                    "--net=/run/netns/" + node.namespace(),
                                    "timeout",
                                    Integer.toString(seconds),
                                    "bash",
                                    "-c",
                                    "exec 3<> /dev/tcp/" + plan.rootAddress() + "/" + server.getLocalPort()))
                            .succeeded();
        }
    }

    /** Somebody isolated the node on purpose, {@link Underlay#cutFromMaster}. */
    private static boolean isCut(NodeRecord node) {
        return !Command.run(List.of("ip", "-n", node.namespace(), "xfrm", "policy"))
                .isBlank();
    }

    private static boolean bridgesAreFiltered() throws IOException {
        return Files.exists(BRIDGE_FILTER)
                && !Files.readString(BRIDGE_FILTER).strip().equals("0");
    }
}
