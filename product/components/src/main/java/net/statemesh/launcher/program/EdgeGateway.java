// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.gateway.GatewayConfig;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.EdgeProfile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.membership.MeshJson;

/** The region service of an edge machine, which shares the gateway keys of the control machines. */
final class EdgeGateway {
    static final String NAME = "region";

    private EdgeGateway() {}

    /** Returns what a control machine hands to edge machines. */
    static EdgeProfile.Secrets secrets(ZoneFolder folder, String routers) {
        Optional<RegionRecord> region = RegionRecord.in(folder);
        try {
            return region.isEmpty()
                    ? new EdgeProfile.Secrets(routers, "", "")
                    : new EdgeProfile.Secrets(
                            routers,
                            region.get().region(),
                            Files.readString(RegionRecord.home(folder).resolve(GatewayKeys.FILE)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns empty in a zone without a region. */
    static Optional<ProcessDefinition> of(EdgeMachine machine) {
        if (machine.profile().secrets().region().isEmpty()) {
            return Optional.empty();
        }
        Path file = machine.home(NAME).resolve("gateway.json");
        Path keys = file.resolveSibling(GatewayKeys.FILE);
        NodeFolder node = machine.paths().node();
        return Optional.of(ProcessDefinition.of(
                        NAME,
                        () -> Host.product(NAME, "StateMesh region service", NAME, "--config", file.toString())
                                .reading(node.clientCertificate(), keys))
                .configuredBy(file, () -> {
                    PrivateFile.write(keys, machine.profile().secrets().gatewayKeys());
                    PrivateFile.write(file.resolveSibling("kubeconfig"), Files.readAllBytes(node.kubeconfig()));
                    PrivateFile.write(file, MeshJson.write(config(machine)));
                })
                .sharing(SharedProcess.MACHINE));
    }

    private static GatewayConfig config(EdgeMachine machine) {
        ZoneSettings zone = machine.profile().zone();
        NodeFolder.State state = machine.state();
        Tunnel.Settings tunnel = new Tunnel.Settings(
                RegionTraffic.INTERFACE_PREFIX,
                GatewayEndpoint.DEFAULT_PORT,
                state.zone().addresses().range(),
                Ipv4Range.of(state.grant().address()));
        return new GatewayConfig(
                zone.name(),
                machine.profile().secrets().region(),
                zone.domain(),
                state.zone().rpc(),
                tunnel,
                "127.0.0.1:" + zone.httpsPort(),
                List.of(),
                machine.paths().mesh().toString());
    }
}
