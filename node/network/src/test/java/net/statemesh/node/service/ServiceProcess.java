// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.host.NodeAddresses;

/** The network service in a process of its own, so that a test can put it into a namespace and kill it. */
final class ServiceProcess {
    static final NodeAddresses NODE =
            new NodeAddresses(ZoneAddresses.DEFAULT, Ipv4Range.of(Machines.NODE), ZoneAddresses.DEFAULT.podRange(0));
    static final int CONNECTIONS_PER_SECOND = 5;

    private ServiceProcess() {}

    static Process start(NetworkNamespace node, Path folder, String action) throws IOException {
        return start(node, folder, action, CONNECTIONS_PER_SECOND);
    }

    static Process start(NetworkNamespace node, Path folder, String action, int connectionsPerSecond)
            throws IOException {
        return new ProcessBuilder(
                        "nsenter",
                        "--net=/run/netns/" + node.name(),
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ServiceProcess.class.getName(),
                        folder.toString(),
                        action,
                        Integer.toString(connectionsPerSecond))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("service.log").toFile())
                .start();
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        EgressRules egress = new EgressRules(
                List.of(Ipv4Range.of(Machines.ALLOWED)),
                List.of(Ipv4Range.of(Machines.DENIED)),
                false,
                Integer.parseInt(arguments[2]));
        NetworkConfig config =
                new NetworkConfig("node-1", "test", NODE, egress, folder.resolve("state"), folder.resolve("cni"));
        if (arguments[1].equals("remove")) {
            NetworkService.remove(config.stateDirectory(), config.cniDirectory(), NODE.pods());
            return;
        }
        try (NetworkService _ =
                NetworkService.start(config, () -> TestApi.access(folder, "node", TestApi.RELAY_PORT))) {
            System.in.readAllBytes(); // returns when the test's process exits
        }
    }
}
