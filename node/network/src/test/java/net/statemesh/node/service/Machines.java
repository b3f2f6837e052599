// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.Parts;
import net.statemesh.machine.SystemProgram;

/**
 * An operator's machine between the mesh and its own networks. Every address belongs to one of three new namespaces, and none of them has an
 * interface to the machine that runs the test.
 */
final class Machines implements AutoCloseable {
    static final String NODE = "10.32.4.1";
    static final String CONTROL = "10.32.0.1";
    static final String OTHER_NODE = "10.32.4.2";
    static final String REMOTE_POD = "10.55.255.2";
    static final String HOST_ON_LAN = "192.168.7.2";
    static final String HOST_PUBLIC = "198.51.100.2";
    static final String LAN = "192.168.7.1";
    static final String PUBLIC_NEIGHBOUR = "198.51.100.1";
    static final String LINK_LOCAL = "169.254.7.7";
    static final String ALLOWED = "172.16.7.7";
    static final String DENIED = "203.0.113.66";
    static final String INTERNET = "203.0.113.9";
    static final int PORT = 8080;

    private final Parts parts = new Parts();
    final NetworkNamespace node = namespace("node");
    final NetworkNamespace mesh = namespace("mesh");
    final NetworkNamespace outside = namespace("outside");

    Machines() {
        ip(
                node,
                "link add smesh0 type veth peer name eth0 netns " + mesh.name(),
                "link add eth0 type veth peer name eth0 netns " + outside.name());
        addresses(node, "smesh0", NODE);
        addresses(node, "eth0", HOST_ON_LAN + "/24", HOST_PUBLIC + "/24");
        addresses(mesh, "eth0", CONTROL, OTHER_NODE, REMOTE_POD);
        addresses(outside, "eth0", LAN + "/24", PUBLIC_NEIGHBOUR + "/24", LINK_LOCAL, ALLOWED, DENIED, INTERNET);
        ip(
                node,
                "route add default via " + LAN,
                "route add 10.32.0.0/19 dev smesh0",
                "route add 10.55.255.0/24 dev smesh0");
        ip(mesh, "route add default via " + NODE + " dev eth0 onlink");
        ip(outside, "route add default via " + HOST_ON_LAN);
        for (int port : List.of(25, 587, 10_270)) {
            Stream.of(node, outside).forEach(each -> parts.keep(Sockets.serve(each, port)));
        }
        parts.keep(Sockets.serve(mesh, 53));
        parts.keep(Sockets.serve(mesh, 25));
    }

    /** A new namespace with a server on {@link #PORT}. */
    NetworkNamespace namespace(String name) {
        NetworkNamespace made = parts.keep(
                new NetworkNamespace("smnet" + ProcessHandle.current().pid() + "-" + name));
        ip(made, "link set lo up");
        parts.keep(Sockets.serve(made, PORT));
        return made;
    }

    static void addresses(NetworkNamespace in, String link, String... addresses) {
        ip(in, "link set " + link + " up");
        Stream.of(addresses).forEach(address -> ip(in, "address add " + address + " dev " + link));
    }

    static void ip(NetworkNamespace in, String... commands) {
        Stream.of(commands).forEach(command -> run(in, "ip " + command));
    }

    static String run(NetworkNamespace in, String command) {
        SystemProgram.Result result =
                in.in(() -> SystemProgram.of(List.of("nsenter", "--net=/run/netns/" + in.name(), "sh", "-c", command))
                        .run());
        assertThat(result.succeeded()).as("%s: %s", command, result.output()).isTrue();
        return result.output();
    }

    @Override
    public void close() {
        parts.close();
    }
}
