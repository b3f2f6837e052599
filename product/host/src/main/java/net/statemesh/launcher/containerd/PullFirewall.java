// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.containerd;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.cluster.service.Service;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.Parts;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.host.HostNetworks;
import net.statemesh.node.host.NftTable;
import net.statemesh.node.host.TableWatch;

/**
 * Keeps containerd away from the addresses that pods cannot reach. It filters the connections of containerd's cgroup, so it also covers
 * redirects, token realms, foreign layers and DNS names. Not thread-safe.
 */
public final class PullFirewall {
    /** Listing the chain {@code leaving} would make nft search all cgroups for each rule. */
    private static final NftTable TABLE = new NftTable("inet", "statemesh-pulls", "pulls");

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Path RESOLVERS = Path.of("/etc/resolv.conf");

    /** Includes the rules, and applies them to the cgroup in which containerd started last. */
    private static final Path BINDING = ContainerdPaths.STATE.resolve("pull-firewall.nft");

    /** nftables stores a cgroup's ID, which can change at each start. A cgroup namespace hides the cgroup's level, so every level is tested. */
    private static final String START = """
            set -e
            trap 'echo "containerd does not start without its firewall, which needs cgroup v2 and nft_socket" >&2' EXIT
            rules=$1 binding=$2; shift 2
            group=$(sed -n 's|^0::/||p' /proc/self/cgroup)
            [ -e /sys/fs/cgroup/cgroup.controllers ] || group=unified${group:+/$group}
            [ -e "/sys/fs/cgroup/$group/cgroup.controllers" ]
            if [ "${group##*/}" != statemesh-containerd.service ]; then
              group=${group:+$group/}statemesh-containerd
              mkdir -p "/sys/fs/cgroup/$group"
              echo $$ > "/sys/fs/cgroup/$group/cgroup.procs"
            fi
            mkdir -p "${binding%/*}"
            {
              printf 'include "%s"\\n' "$rules"
              for level in $(seq 32); do
                printf 'add rule TABLE leaving socket cgroupv2 level %s "%s" goto pulls\\n' "$level" "$group"
              done
            } > "$binding.new"
            mv "$binding.new" "$binding"
            flock "${binding%/*}" nft -f "$binding"
            exec "$@"
            """.replace("TABLE", TABLE.toString());

    /** It also drops the raised priority of the node service. */
    private static final String JOIN = """
            group=$(sed -n 's/.* level 1 "\\(.*\\)" goto pulls$/\\1/p' "$0")
            echo $$ > "/sys/fs/cgroup/${group:?}/cgroup.procs"
            [ "$(nice)" -ge 0 ] || renice 0 -p $$ > /dev/null
            exec "$@"
            """;

    private final NodeFolder folder;
    private final EgressRules egress;
    private final List<Integer> registryPorts;
    private String loaded = "";

    /** @param registryPorts stay open at the zone's control machines */
    public PullFirewall(NodeFolder folder, EgressRules egress, List<Integer> registryPorts) {
        this.folder = folder;
        this.egress = egress;
        this.registryPorts = registryPorts;
    }

    /** Returns whether this machine has a cgroup v2 hierarchy and a kernel that can match sockets. It changes nothing. */
    public static boolean isSupported() {
        String probe = "table inet statemesh-probe { chain probe { socket transparent 1; }; }";
        return Stream.of("", "unified")
                        .anyMatch(folder -> Files.exists(Path.of("/sys/fs/cgroup", folder, "cgroup.controllers")))
                && Command.attempt(List.of("nft", "--check", probe)).succeeded();
    }

    /** Makes containerd load the rules before it starts, or else exit. */
    public Service guard(Service containerd) {
        return containerd.wrappedIn("sh", script().toString(), rules().toString(), BINDING.toString());
    }

    /** Returns a command that runs in containerd's cgroup, to which the rules apply, or else fails. */
    public static List<String> confine(List<String> command) {
        return Stream.concat(Stream.of("sh", "-ec", JOIN, BINDING.toString()), command.stream())
                .toList();
    }

    public void writeFiles(ZoneProfile zone) throws IOException {
        write(script(), START);
        write(rules(), render(zone));
    }

    public Parts keepCurrent() {
        return TableWatch.maintain(TABLE, "pull-firewall", () -> {
            refresh();
            return INTERVAL;
        });
    }

    /** Follows the machine's networks and the zone's control machines, and restores a deleted table. */
    public void refresh() throws IOException {
        Optional<NodeFolder.State> state = folder.state();
        if (state.isEmpty() || Files.notExists(BINDING)) {
            return;
        }
        String wanted = render(state.get().zone());
        if (write(rules(), wanted) || !wanted.equals(loaded) || !TABLE.isIntact()) {
            Command.run(List.of("flock", ContainerdPaths.STATE.toString(), "nft", "-f", BINDING.toString()));
            loaded = wanted;
        }
    }

    /** Removes the table if it exists. */
    public static void remove() {
        TABLE.remove();
    }

    /** IPv6 is closed, as it is for pods, because a LAN's addresses cannot be told from public ones. */
    private String render(ZoneProfile zone) throws IOException {
        Stream<String> registries = zone.controlMachines().stream()
                .flatMap(control ->
                        registryPorts.stream().map(port -> accept(InetAddress.ofLiteral(control.address()), port)));
        String open = Stream.concat(registries, resolvers().map(address -> accept(address, 53)))
                .collect(Collectors.joining("\n    "));
        String blocked = Stream.concat(
                        egress.blocked(HostNetworks.read()).stream(),
                        Stream.of(zone.addresses().range()))
                .map(Object::toString)
                .sorted()
                .map(range -> "ip daddr " + range + " goto refuse")
                .collect(Collectors.joining("\n    "));
        return TABLE.removal() + """
                table %s {
                  chain refuse {
                    meta l4proto tcp counter reject with tcp reset
                  }
                  chain pulls {
                    %s
                    oifname "lo" goto refuse
                    meta nfproto ipv6 goto refuse
                    %s
                  }
                  chain leaving {
                    type filter hook output priority mangle;
                    meta l4proto != tcp accept
                    ct direction reply accept comment "streams of exec and attach"
                    oifname "smesh*" tcp flags & syn == 0 accept comment "spares volume traffic the further rules"
                  }
                }
                """.formatted(TABLE, open, blocked);
    }

    private static String accept(InetAddress address, int port) {
        String text = address.getHostAddress().replaceFirst("%.*", "");
        return (text.contains(":") ? "ip6" : "ip") + " daddr " + text + " tcp dport " + port + " accept";
    }

    /** Large DNS responses need TCP. */
    private static Stream<InetAddress> resolvers() throws IOException {
        return (Files.exists(RESOLVERS) ? Files.readString(RESOLVERS, StandardCharsets.ISO_8859_1) : "")
                .lines()
                .map(line -> line.strip().split("[\\s%]+", -1))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .flatMap(words -> {
                    try {
                        return Stream.of(InetAddress.ofLiteral(words[1]));
                    } catch (IllegalArgumentException _) {
                        return Stream.empty();
                    }
                });
    }

    private Path script() {
        return folder.path().resolve("pull-firewall.sh");
    }

    private Path rules() {
        return folder.path().resolve("pull-firewall.nft");
    }

    /** Returns whether the file has changed. */
    private static boolean write(Path file, String text) throws IOException {
        boolean differs = Files.notExists(file) || !Files.readString(file).equals(text);
        if (differs) {
            PrivateFile.write(file, text);
        }
        return differs;
    }
}
