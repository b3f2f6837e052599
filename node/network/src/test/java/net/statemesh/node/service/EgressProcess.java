// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.node.egress.EgressGateway;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.trace.ConnectionLog;

/** The services of a node or a gateway in {@link EgressLab}. They run until their machine ends. */
final class EgressProcess {
    static final int COUNTS_PORT = 9000;

    private EgressProcess() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        Ipv4Range address = Ipv4Range.of(arguments[1]);
        if (address.equals(ServiceProcess.NODE.address())) {
            // This operator has lifted the node's limits, so that only those of the gateways apply.
            EgressRules open = new EgressRules(List.of(Ipv4Range.of("0.0.0.0/0")), List.of(), true, 1000);
            NetworkService.start(
                    new NetworkConfig(
                            "node-1",
                            "test",
                            ServiceProcess.NODE,
                            open,
                            folder.resolve("state"),
                            folder.resolve("cni")),
                    () -> TestApi.access(folder, "node", TestApi.RELAY_PORT),
                    folder.resolve(OperatorSettings.FILE));
            Thread.currentThread().join();
        } else {
            gateway(folder, address);
        }
    }

    private static void gateway(Path folder, Ipv4Range address) throws IOException {
        ZoneAddresses zone = ZoneAddresses.DEFAULT;
        Path state = folder.resolve(address.toString());
        try (ClusterDns _ = new ClusterDns(
                        "test", zone, address, state, () -> TestApi.access(folder, "admin", TestApi.RELAY_PORT));
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(TestApi.access(folder, "gateway", TestApi.RELAY_PORT))
                        .build();
                ConnectionLog log = ConnectionLog.start(
                        state.resolve("connections"), zone.range(), address, zone.control(), client::getConfiguration);
                EgressGateway gateway = new EgressGateway(zone, address, client, log::assign);
                ServerSocket counts = new ServerSocket(COUNTS_PORT)) {
            Map<String, Long> total = new HashMap<>(gateway.takeForwardedBytes());
            while (true) {
                try (Socket reader = counts.accept()) {
                    gateway.takeForwardedBytes().forEach((pod, bytes) -> total.merge(pod, bytes, Long::sum));
                    reader.getOutputStream().write(Json.bytes(total));
                }
            }
        }
    }
}
