// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Metrics;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.VolumesConfig;
import net.statemesh.zone.install.VolumeManifests;

/** The volume controller. A local zone starts it with the first claim, and a control machine runs it inside its storage service. */
public final class VolumesProgram implements Program {

    static final String NAME = "volume-controller";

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
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.LocalZone zone)) {
            return List.of();
        }
        Site site = zone.site();
        Path file = site.folder().master().resolve("volumes.json");
        return List.of(ProcessDefinition.ofConfig(NAME, "volume controller", NAME, file, () -> writeConfig(site, file))
                .identities(List.of(ZoneIdentity.peer(
                        NAME, new Subject(Credentials.CONTROLLER, VolumeNames.CONTROLLER_GROUP), site.rootAddress())))
                .manifests(VolumeManifests::all)
                .needs(zone.apiAddress())
                .metricsAt("http://" + status(site) + Metrics.PATH)
                .readyUnless(() -> ReadyPage.unlessListening(status(site))));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(VolumesAssembly::inLocalZone));
    }

    @Override
    public Map<String, Role> roles() {
        return Map.of(
                NAME,
                role().orElseThrow(),
                "volume-controller-pod",
                new Role(
                        Set.of("--address", "--keys"),
                        Set.of("--near-buckets"),
                        "--address IP --keys DIR [--near-buckets true]",
                        VolumesAssembly::inPod));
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

    /** Backup buckets may have private addresses, because a local zone usually has them on the same machine or network. */
    private static void writeConfig(Site site, Path file) {
        ZoneRecord zone = site.zone();
        PrivateFile.write(site.folder().forVolumes(NAME), "");
        PrivateFile.write(
                file,
                Json.bytes(new VolumesConfig(
                        zone.apiUrl(),
                        address(site),
                        status(site),
                        StorageProgram.credentials(site.folder(), NAME),
                        StorageProgram.voters(site),
                        zone.nodes().size(),
                        true)));
    }
}
