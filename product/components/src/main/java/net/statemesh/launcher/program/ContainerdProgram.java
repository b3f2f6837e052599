// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.node.ContainerdConfig;
import net.statemesh.node.Privileges;
import net.statemesh.node.RegistryHosts;
import net.statemesh.node.network.CniConfig;

/** containerd, one for each virtual node: holds the containers, which outlive it. */
final class ContainerdProgram implements Program {
    /** In the node's mount namespace, where /run is its own. */
    private static final Path STATE = Path.of("/run/containerd");

    /** Where containerd reads how pods are connected, which the node's agent writes. */
    static Path networks(ZoneFolder folder, String node) {
        return folder.node(node).resolve("cni");
    }

    @Override
    public String name() {
        return "containerd";
    }

    @Override
    public boolean isOnNodes() {
        return true;
    }

    @Override
    public List<Component> components(Site site) {
        return site.zone().nodes().stream()
                .<Component>map(node -> new OnNode(Programs.onNode(this, node.name()), site, node))
                .toList();
    }

    /** Its containers do not end with it. */
    @Override
    public void beforeEnd(Site site, Duration longest) {
        NodeContainers.stopAll(site.folder(), site.zone().nodeNames(), longest);
    }

    private record OnNode(String name, Site site, NodeRecord node) implements Component {
        private Path home() {
            return site.folder().node(node.name());
        }

        private Path config() {
            return home().resolve("containerd.toml");
        }

        /** The agent's, with which it pulls images from the zone's registry; it reads it for each pull. */
        @Override
        public List<ZoneIdentity> identities() {
            return List.of();
        }

        @Override
        public void writeFiles() throws IOException {
            ZoneFolder folder = site.folder();
            for (String part : List.of("containerd", "opt", "cni", "certs.d")) {
                Files.createDirectories(home().resolve(part));
            }
            PrivateFile.write(config(), containerd().render());
            RegistryHosts hosts = new RegistryHosts(
                    site.zone().registry(),
                    folder.certificate(ZonePki.ZONE_CA),
                    folder.certificate(node.name()),
                    folder.key(node.name()));
            Path registry = Files.createDirectories(hosts.directory(home().resolve("certs.d")));
            PrivateFile.write(registry.resolve("hosts.toml"), hosts.render());
        }

        private ContainerdConfig containerd() {
            return new ContainerdConfig(
                    home().resolve("containerd"),
                    STATE,
                    site.folder().containerdSocket(node.name()),
                    home().resolve("opt"),
                    CniConfig.programs(networks(site.folder(), node.name())),
                    networks(site.folder(), node.name()),
                    site.zone().registry() + "/" + ZoneImages.PAUSE,
                    home().resolve("certs.d"),
                    Privileges.maySetResources(),
                    Privileges.hasAppArmor());
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.on(node).ofPackage(name, List.of("containerd", "--config", config().toString()), config());
        }

        /** The agent waits for it, and is not ready without it. */
        @Override
        public Optional<String> missing(ApiClient api) {
            return Optional.empty();
        }
    }
}
