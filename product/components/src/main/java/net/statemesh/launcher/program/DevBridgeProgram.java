// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.bridge.service.DevBridge;
import net.statemesh.bridge.service.DevCommittee;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.Role;
import net.statemesh.payments.evm.Json;

/** The process that {@code up --bridge} adds to a local zone. */
final class DevBridgeProgram implements Program {
    @Override
    public String name() {
        return "dev-bridge";
    }

    @Override
    public boolean isEssential() {
        return false;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return place instanceof Placement.LocalZone zone
                ? bridge(zone.site()).map(bridge -> definition(zone, bridge)).stream()
                        .toList()
                : List.of();
    }

    private ProcessDefinition definition(Placement.LocalZone zone, DevBridge bridge) {
        ZoneFolder folder = zone.folder();
        Path file = DevBridge.file(folder.root()).resolveSibling("process.json");
        DevBridgeProcess process = new DevBridgeProcess(
                folder.root().toString(),
                folder.accountKey().toString(),
                zone.site().chain().rpc(),
                bridge);
        return ProcessDefinition.ofConfig(name(), "development bridge", name(), file, () -> Json.write(file, process))
                .startingAfter(zone.chainAddresses())
                .readyUnless(() -> ReadyPage.unlessListening(
                                "127.0.0.1:" + bridge.attesterPorts().getLast())
                        .map(_ -> "the bridge's contracts are not deployed yet"));
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return bridge(site)
                .map(bridge -> new Progress(
                        "bridge",
                        "RPC " + bridge.rpcUrl() + " · chain id " + DevBridgeProcess.CHAIN_ID + " · "
                                + DevCommittee.SIZE + " attesters"));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(options ->
                Json.read(options.file("--config"), DevBridgeProcess.class).run()));
    }

    private static Optional<DevBridge> bridge(Site site) {
        return DevBridge.in(site.folder().root())
                .filter(_ -> !site.chain().rpc().isEmpty());
    }
}
