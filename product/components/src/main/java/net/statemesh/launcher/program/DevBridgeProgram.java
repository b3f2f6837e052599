// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.bridge.service.DevBridge;
import net.statemesh.bridge.service.DevCommittee;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;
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
    public List<Component> components(Site site) {
        return bridge(site).<Component>map(bridge -> new Local(name(), site, bridge)).stream()
                .toList();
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

    private record Local(String name, Site site, DevBridge bridge) implements Component {
        private Path config() {
            return DevBridge.file(site.folder().root()).resolveSibling("process.json");
        }

        @Override
        public List<ZoneIdentity> identities() {
            return List.of();
        }

        @Override
        public void writeFiles() {
            Json.write(
                    config(),
                    new DevBridgeProcess(
                            site.folder().root().toString(),
                            site.folder().accountKey().toString(),
                            site.chain().rpc(),
                            bridge));
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.ofProduct(name, name, config(), List.of())
                    .startingAfter(List.of(URI.create(site.chain().rpc()).getAuthority()));
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            return Listening.at("127.0.0.1:" + bridge.attesterPorts().getLast())
                    ? Optional.empty()
                    : Optional.of("the bridge's contracts are not deployed yet");
        }
    }
}
