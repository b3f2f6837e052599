// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.lab;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.gateway.GatewayConfig;
import net.statemesh.gateway.RegionService;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.lab.FileGrants;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.host.NodeAddresses;
import net.statemesh.node.service.NetworkConfig;
import net.statemesh.node.service.NetworkService;

/** The services of one machine. The arguments are the zone's folder, and the machine's name. A file stands for the chain. */
final class LabProcess {
    private LabProcess() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        boolean control = arguments[1].startsWith("control");
        Path home = folder.resolve((control ? arguments[1] : "control") + "-region");
        GatewayConfig config = MeshJson.read(Files.readAllBytes(home.resolve("gateway.json")), GatewayConfig.class);
        Config access = LabApi.access(folder, control ? "control" : "node", LabApi.RELAY_PORT);
        try (Parts parts = new Parts()) {
            parts.keep(Mesh.start(
                    new MeshFolder(folder.resolve(arguments[1])),
                    control ? Optional.of(new FileGrants(folder.resolve("grants"))) : Optional.empty()));
            if (control) {
                parts.keep(RegionService.start(
                        config,
                        home,
                        access,
                        () -> List.of(
                                MeshJson.read(Files.readAllBytes(folder.resolve("registry.json")), ZoneEntry[].class)),
                        candidates -> System.out.println("published "
                                + candidates.stream()
                                        .map(GatewayEndpoint::address)
                                        .toList())));
            } else {
                ZoneAddresses zone = new ZoneAddresses(config.tunnel().range());
                parts.keep(NetworkService.start(
                        new NetworkConfig(
                                "node",
                                config.zone(),
                                new NodeAddresses(zone, zone.nodeAddress(0), zone.podRange(0)),
                                new EgressRules(List.of(), List.of(), false, 200),
                                folder.resolve("network"),
                                folder.resolve("cni")),
                        () -> access));
            }
            new CountDownLatch(1).await();
        }
    }
}
