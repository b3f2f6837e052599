// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.LocalNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.Command;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real rules, in a network namespace of the test's own. Needs root, iptables and nftables. */
@Tag("acceptance")
class FirewallAcceptanceTest {
    /** As ufw has it, and Docker for what is forwarded. */
    private static final String IPTABLES =
            "iptables -P INPUT DROP; iptables -P FORWARD DROP; iptables -A INPUT -i lo -j ACCEPT; "
                    + "iptables -A INPUT -m state --state ESTABLISHED,RELATED -j ACCEPT";

    /** As the examples for /etc/nftables.conf have it. */
    private static final String NFTABLES = "nft 'table inet filter { "
            + "chain input { type filter hook input priority 0; policy drop; ct state established,related accept; iif lo accept; }; "
            + "chain forward { type filter hook forward priority 0; policy drop; }; }'";

    /** An own view of links and namespaces, then the rules, then this class. */
    private static final String INSIDE =
            "mount --make-rprivate / && mount -t sysfs sysfs /sys && mkdir -p /run/netns && "
                    + "mount -t tmpfs tmpfs /run/netns && ip link set lo up && eval \"$1\" && shift && exec \"$@\"";

    private static final String REACHES_NEIGHBOUR =
            "nsenter --net=/run/netns/sm-64-node-2 busybox nc -l -p 7777 < /dev/null & "
                    + "for attempt in $(seq 50); do nsenter --net=/run/netns/sm-64-node-1 timeout 1 bash -c "
                    + "'exec 3<> /dev/tcp/10.64.0.12/7777' 2> /dev/null && exit; sleep 0.1; done; kill $!; exit 1";

    /** A machine elsewhere that knows no way back to the zone's addresses; 10.99.0.1 is one in a private network. */
    private static final String ELSEWHERE =
            "ip netns add elsewhere && ip link add outer type veth peer name eth0 netns elsewhere && "
                    + "ip address add 192.0.2.2/24 dev outer && ip address add 10.99.0.2/24 dev outer && ip link set outer up && "
                    + "ip -n elsewhere address add 192.0.2.1/24 dev eth0 && ip -n elsewhere address add 10.99.0.1/24 dev eth0 && "
                    + "ip -n elsewhere link set eth0 up";

    private static final String REACHES_ELSEWHERE =
            "nsenter --net=/run/netns/elsewhere busybox nc -l -p 7778 < /dev/null & "
                    + "for attempt in $(seq 10); do nsenter --net=/run/netns/sm-64-node-1 timeout 1 bash -c "
                    + "\"exec 3<> /dev/tcp/$0/7778\" 2> /dev/null && exit; sleep 0.1; done; kill $!; exit 1";

    @TempDir
    Path folder;

    @Test
    void zoneOpensWhatItNeedsAndTakesItsRulesAwayAgain() {
        for (String rules : List.of(IPTABLES, NFTABLES, IPTABLES + "; " + NFTABLES)) {
            assertThat(behind(rules))
                    .as(rules)
                    .contains("node reaches machine: true", "node reaches node: true", "rules: true, false");
        }
    }

    @Test
    void theInternetIsReachedAndPrivateNetworksAreNot() {
        for (String rules : List.of("true", IPTABLES, NFTABLES)) {
            assertThat(behind(ELSEWHERE + "; " + rules))
                    .as(rules)
                    .contains("node reaches the Internet: true", "node reaches private networks: false", ", false");
        }
    }

    @Test
    void firewallThatNothingOpensIsNamedWithWhatToType() {
        String unknown =
                "nft 'table ip raw { chain early { type filter hook prerouting priority -300; ip saddr 10.64.0.0/24 drop; }; }'";
        assertThat(behind(unknown)).contains("SM-UP-015", "firewall", "ufw allow in on sm64");
    }

    @Test
    void podsReachTheirRouterAndNothingElseOfTheHost() {
        for (String rules : List.of("true", IPTABLES, NFTABLES)) {
            assertThat(behind(ELSEWHERE + "; " + rules, Pods.class)).as(rules).endsWith("""
                            pod to router: 10.64.1.2
                            pod to API server: 10.64.1.2
                            pod to host at 192.0.2.2: none
                            pod to host at 10.64.0.1: none
                            pod to host at 198.51.100.254: none
                            neighbour to bridge: none
                            neighbour to node: none
                            node to router on a control machine: 198.51.100.254
                            node to host at 10.64.0.1: 10.64.0.11
                            node to host at 192.0.2.2: none
                            """);
        }
    }

    /** Prints the source address that each server sees. */
    static final class Pods {
        private static final String NODE = "sm-64-node-1";
        private static final String OTHER = "sm-64-node-2";
        private static final String CONNECTION = """
                import ctypes, os, socket, sys
                def open_in(name):
                    if name:
                        assert ctypes.CDLL(None).setns(os.open("/run/netns/" + name, os.O_RDONLY), 0) == 0
                    return socket.socket()
                server_space, client_space, source, target, port = sys.argv[1:]
                server = open_in(server_space)
                server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                server.bind(("", int(port)))
                server.listen()
                client = open_in(client_space)
                client.bind((source, 0))
                client.settimeout(0.5)
                print("none" if client.connect_ex((target, int(port))) else server.accept()[1][0])
                """;

        public static void main(String[] arguments) throws IOException {
            ZoneFolder folder = new ZoneFolder(Path.of(arguments[0]));
            NetworkPlan plan = new NetworkPlan(64, 2);
            Underlay.ensure(folder, plan, InternetTest.ports("statemesh.localhost", plan.rootAddress()));
            Firewall.openApiToPods(64, 6440);
            Command.run(List.of("ip", "-n", NODE, "address", "add", "10.64.1.2", "dev", "lo"));
            Command.run(List.of("ip", "-n", "elsewhere", "route", "add", "10.64.0.0/16", "via", "192.0.2.2"));
            connect("pod to router", "", NODE, "10.64.1.2", LocalNames.ROUTER_ADDRESS, "22050");
            connect("pod to API server", "", NODE, "10.64.1.2", "10.64.0.1", "6440");
            for (String host : List.of("192.0.2.2", "10.64.0.1", LocalNames.ROUTER_ADDRESS)) {
                connect("pod to host at " + host, "", NODE, "10.64.1.2", host, "7777");
            }
            connect("neighbour to bridge", "", "elsewhere", "", "10.64.0.1", "8443");
            connect("neighbour to node", NODE, "elsewhere", "", "10.64.0.11", "8443");

            Underlay.ensure(folder, plan, InternetTest.ports("statemesh.localhost", "10.64.0.12"));
            connect("node to router on a control machine", OTHER, NODE, "", LocalNames.ROUTER_ADDRESS, "8443");
            for (String host : List.of("10.64.0.1", "192.0.2.2")) {
                connect("node to host at " + host, "", NODE, "", host, "7777");
            }
            Underlay.remove(plan.octet());
        }

        private static void connect(String name, String... arguments) {
            List<String> command = Stream.concat(Stream.of("python3", "-c", CONNECTION), Stream.of(arguments))
                    .toList();
            System.out.println(name + ": " + Command.run(command).strip());
        }
    }

    private String behind(String rules) {
        return behind(rules, FirewallAcceptanceTest.class);
    }

    private String behind(String rules, Class<?> program) {
        return Command.attempt(List.of(
                        "unshare",
                        "--net",
                        "--mount",
                        "sh",
                        "-c",
                        INSIDE,
                        "sh",
                        rules,
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        folder.toString()))
                .output();
    }

    /** Lays the network of a zone, tries it, and removes it. */
    public static void main(String[] arguments) throws IOException {
        NetworkPlan plan = new NetworkPlan(64, 2);
        try {
            Underlay.ensure(
                    new ZoneFolder(Path.of(arguments[0])),
                    plan,
                    InternetTest.ports("statemesh.localhost", plan.rootAddress()));
        } catch (StateMeshException e) {
            System.out.println(e.code() + " " + e.sentence() + " " + e.next());
            return;
        }
        System.out.println("node reaches machine: " + Firewall.isOpen(plan));
        System.out.println("node reaches node: "
                + Command.attempt(List.of("bash", "-c", REACHES_NEIGHBOUR)).succeeded());
        System.out.println("node reaches the Internet: " + reaches("192.0.2.1"));
        System.out.println("node reaches private networks: " + reaches("10.99.0.1"));
        boolean during = hasRules();
        Underlay.remove(plan.octet());
        System.out.println("rules: " + during + ", " + hasRules());
    }

    private static boolean reaches(String elsewhere) {
        return Command.attempt(List.of("bash", "-c", REACHES_ELSEWHERE, elsewhere))
                .succeeded();
    }

    private static boolean hasRules() {
        return Command.run(List.of("sh", "-c", "iptables -S; nft list ruleset")).contains("statemesh");
    }
}
