// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Transport;
import net.statemesh.volumes.VolumeController;
import net.statemesh.volumes.VolumesConfig;
import net.statemesh.volumes.backup.S3Bucket;

/** The controller of volumes. It sleeps until the zone's first claim. */
public final class VolumesProgram implements Program {

    private static final String NAME = "volume-controller";

    private static final int STATUS_PORT = 10_274;
    private static final Duration LOOKS = Duration.ofMinutes(1);

    static String address(Site site) {
        return StoragePlaces.at(site.rootAddress(), StoragePlaces.CONTROLLER_PORT);
    }

    private static String status(Site site) {
        return site.rootAddress() + ":" + STATUS_PORT;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Component> components(Site site) {
        return List.of(new OnMachine(NAME, site));
    }

    @Override
    public Map<String, URI> metrics(Site site) {
        return Map.of(NAME, URI.create("http://" + status(site) + Metrics.PATH));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(VolumesProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        VolumesConfig config = Json.read(Files.readAllBytes(options.file("--config")), VolumesConfig.class);
        try (RoleLife life = new RoleLife();
                KubernetesClient client = RoleClient.of(
                        config.apiServer(), config.credentials().authority().resolveSibling(""), NAME);
                VolumeController _ = new VolumeController(
                        config,
                        client,
                        (url, access) -> new S3Bucket(url, access, config.nearBuckets()),
                        Clock.systemUTC());
                Metrics metrics = new Metrics();
                StatusPages _ = StatusPages.start(
                        Transport.socket(config.statusAddress()), Map.of(Metrics.PATH, metrics::page))) {
            life.untilSignalled();
        }
    }

    /** For the master's process: wakes the controller and the storage services when there is a claim. */
    static Daemon alarm(String apiServer, ZoneFolder folder) {
        return Daemon.start("volumes-alarm", Set.of(KubernetesClientException.class), () -> {
            if (folder.isAsleep(NAME)) {
                try (KubernetesClient client = RoleClient.of(apiServer, folder.pki(), NAME)) {
                    client.persistentVolumeClaims()
                            .inAnyNamespace()
                            .informOnCondition(claims -> !claims.isEmpty())
                            .get();
                }
                PrivateFile.write(folder.volumesWanted(), "");
                PrometheusFile.write(Site.in(folder));
            }
            return LOOKS;
        });
    }

    private record OnMachine(String name, Site site) implements Component {
        private Path file() {
            return site.folder().master().resolve("volumes.json");
        }

        @Override
        public List<ZoneIdentity> identities() {
            return List.of(new ZoneIdentity(
                    NAME,
                    new Subject(Credentials.CONTROLLER, VolumeNames.CONTROLLER_GROUP),
                    Usage.CLIENT_AND_SERVER,
                    List.of(),
                    List.of(site.rootAddress())));
        }

        /** Buckets may be near: whoever has a zone on one machine has them on that machine, or beside it. */
        @Override
        public void writeFiles() {
            ZoneRecord zone = site.zone();
            PrivateFile.write(site.folder().forVolumes(NAME), "");
            VolumesConfig config = new VolumesConfig(
                    zone.apiUrl(),
                    address(site),
                    status(site),
                    StorageProgram.credentials(site.folder(), NAME),
                    StorageProgram.voters(site),
                    zone.nodes().size(),
                    true);
            PrivateFile.write(file(), new String(Json.bytes(config), StandardCharsets.UTF_8));
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.ofProduct(
                    NAME, NAME, file(), List.of("127.0.0.1:" + site.zone().apiPort()));
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            return Listening.at(status(site)) ? Optional.empty() : Optional.of("nothing listens at " + status(site));
        }
    }
}
