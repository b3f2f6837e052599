// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.mounts.FilesDriver;
import net.statemesh.node.state.PodPaths;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.StorageService;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Transport;

/** The storage service of a node. It sleeps until the zone's first volume. */
public final class StorageProgram implements Program {
    private static final String NAME = "storage";

    private static final Duration FLUSHING = Duration.ofMinutes(1);
    /** Responds with 503 and one line per problem while a volume of the node is not in sync. */
    static final String SYNCED = "/synced";

    static final long RESERVED_BYTES = 1L << 30;

    private static String address(NodeRecord node) {
        return StoragePlaces.at(node.address(), StoragePlaces.SERVICE_PORT);
    }

    /** The first three nodes, or five where the zone has them. */
    static List<Voter> voters(Site site) {
        List<NodeRecord> nodes = site.zone().nodes();
        return nodes.stream()
                .limit(nodes.size() < 5 ? 3 : 5)
                .map(node -> new Voter(
                        node.name(), address(node), StoragePlaces.at(node.address(), StoragePlaces.RAFT_PORT)))
                .toList();
    }

    static Credentials credentials(ZoneFolder folder, String identity) {
        return new Credentials(folder.certificate(identity), folder.key(identity), folder.certificate(ZonePki.ZONE_CA));
    }

    static String status(NodeRecord node) {
        return StoragePlaces.at(node.address(), StoragePlaces.STATUS_PORT);
    }

    /** What keeps the services of these nodes from their work, in their own words. */
    public static List<String> troubles(Site site, List<String> reachable) {
        return site.zone().nodes().stream()
                .filter(node -> reachable.contains(node.name()))
                .flatMap(node -> ReadyPage.complaint(status(node)).stream())
                .distinct()
                .map(text -> NAME + ": " + text)
                .toList();
    }

    @Override
    public String name() {
        return NAME;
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

    /** Containers have ended; what they wrote without a sync is still in the kernel. */
    @Override
    public void beforeEnd(Site site, Duration longest) {
        for (String node : site.zone().nodeNames()) {
            Path claimed = new PodPaths(AgentProgram.state(site.folder(), node)).claimed();
            if (Files.isDirectory(claimed)) {
                Command.attempt(
                        List.of(
                                "nsenter",
                                "--mount=" + site.folder().mountNamespace(node),
                                "sh",
                                "-c",
                                "sync --file-system \"$0\"/*/staged",
                                claimed.toString()),
                        FLUSHING);
            }
        }
    }

    @Override
    public Map<String, URI> metrics(Site site) {
        Map<String, URI> all = new LinkedHashMap<>();
        site.zone()
                .nodes()
                .forEach(node -> all.put(
                        Programs.onNode(this, node.name()), URI.create("http://" + status(node) + Metrics.PATH)));
        return all;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(StorageProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        StorageConfig config = Json.read(Files.readAllBytes(options.file("--config")), StorageConfig.class);
        try (RoleLife life = new RoleLife();
                StorageService service = new StorageService(config);
                FilesDriver _ = new FilesDriver(
                        config.node(),
                        Transport.socket(config.address()).getHostString(),
                        config.pluginFolder(),
                        FilesDriver.cacheBeside(config.folder()));
                Metrics metrics = new Metrics(service);
                StatusPages _ = StatusPages.start(
                        Transport.socket(config.statusAddress()),
                        Map.of(
                                "/readyz",
                                () -> Page.verdict(service.complaint().isEmpty(), service.complaint()),
                                SYNCED,
                                () -> synced(service.syncProblems()),
                                Metrics.PATH,
                                metrics::page))) {
            life.untilSignalled();
        }
    }

    private static Page synced(List<String> problems) {
        return Page.verdict(problems.isEmpty(), problems.isEmpty() ? "in sync" : String.join("\n", problems));
    }

    private record OnNode(String name, Site site, NodeRecord node) implements Component {
        private Path file() {
            return site.folder().node(node.name()).resolve("storage.json");
        }

        @Override
        public List<ZoneIdentity> identities() {
            return List.of(new ZoneIdentity(
                    name,
                    new Subject(Credentials.commonName(node.name())),
                    Usage.CLIENT_AND_SERVER,
                    List.of(),
                    List.of(node.address())));
        }

        @Override
        public void writeFiles() {
            ZoneFolder folder = site.folder();
            StorageConfig config = new StorageConfig(
                    node.name(),
                    address(node),
                    status(node),
                    folder.node(node.name()).resolve(NAME),
                    RESERVED_BYTES,
                    Path.of(StoragePlaces.RUN_FOLDER),
                    PodPaths.PLUGINS,
                    credentials(folder, name),
                    voters(site),
                    VolumesProgram.address(site));
            PrivateFile.write(folder.forVolumes(name), "");
            PrivateFile.write(file(), new String(Json.bytes(config), StandardCharsets.UTF_8));
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.on(node).ofProduct(name, NAME, file(), List.of());
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            try {
                if (new StorageRenewal(site, Clock.systemUTC()).isOutdated(name)) {
                    return Optional.of("it restarts with its renewed certificate once all volumes are in sync");
                }
            } catch (IOException e) {
                return Optional.of("its certificate cannot be read: " + e.getMessage());
            }
            return Listening.at(status(node)) ? Optional.empty() : Optional.of("nothing listens at " + status(node));
        }
    }
}
