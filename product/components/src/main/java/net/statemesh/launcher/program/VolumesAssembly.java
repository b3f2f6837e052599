// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.machine.Parts;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Transport;
import net.statemesh.volumes.VolumeController;
import net.statemesh.volumes.VolumesConfig;
import net.statemesh.volumes.backup.S3Bucket;
import net.statemesh.volumes.cluster.ClusterMembership;
import net.statemesh.volumes.cluster.ControlMembership;
import net.statemesh.volumes.cluster.ControllerLease;
import net.statemesh.zone.install.ZonePods;

/** Starts the volume controller in each kind of zone. */
final class VolumesAssembly {
    private VolumesAssembly() {}

    static void inLocalZone(RoleOptions options) throws IOException, InterruptedException {
        VolumesConfig config = Json.read(Files.readAllBytes(options.file("--config")), VolumesConfig.class);
        try (RoleLife life = new RoleLife();
                KubernetesClient client = RoleClient.of(
                        config.apiServer(), config.credentials().authority().resolveSibling(""), VolumesProgram.NAME);
                VolumeController _ = new VolumeController(
                        config,
                        client,
                        (url, access) -> new S3Bucket(url, access, config.nearBuckets()),
                        Clock.systemUTC());
                Parts _ = RolePages.serve(Transport.socket(config.statusAddress()), Map.of())) {
            life.untilSignalled();
        }
    }

    static void inPod(RoleOptions options) throws IOException, InterruptedException {
        String address = StoragePlaces.at(options.required("--address"), StoragePlaces.CONTROLLER_PORT);
        boolean nearBuckets = Boolean.parseBoolean(options.text("--near-buckets"));
        try (RoleLife life = new RoleLife();
                KubernetesClient client = KubeconfigAccess.client(options);
                ControllerLease lease = new ControllerLease(client, address);
                ClusterMembership membership =
                        new ClusterMembership(client, address, options.file("--keys"), Clock.systemUTC());
                VolumeController _ = new VolumeController(
                        address,
                        membership.credentials(),
                        membership,
                        client,
                        (url, access) -> new S3Bucket(url, access, nearBuckets),
                        Clock.systemUTC());
                Parts _ = RolePages.serve(
                        new InetSocketAddress(ZonePods.STATUS_PORT),
                        Map.of(
                                "/livez", () -> Page.verdict(true, "it holds its Lease\n"),
                                "/readyz",
                                        () -> Page.verdict(
                                                !membership.directory().founding(),
                                                "the voters have not responded yet\n")))) {
            life.untilSignalledOrFailed(lease.lost());
        }
    }

    /** Runs on a control machine for one term of its Lease. The voter in the same process continues, because it does not need the API server. */
    static Duration runTerm(ControlMachine machine, KubernetesClient client, Parts term)
            throws IOException, InterruptedException, ExecutionException {
        String address = StoragePlaces.at(machine.meshAddress(), StoragePlaces.CONTROLLER_PORT);
        try (term) {
            ControllerLease lease = term.keep(new ControllerLease(client, address));
            ControlMembership membership = term.keep(new ControlMembership(
                    client,
                    address,
                    () -> ControlMembers.read(client).stream()
                            .collect(Collectors.toMap(ControlMember::name, ControlMember::meshAddress)),
                    machine.home(StorageProgram.CONTROL_NAME),
                    Clock.systemUTC()));
            term.keep(new VolumeController(
                    address,
                    membership.credentials(),
                    membership,
                    client,
                    (url, access) -> new S3Bucket(url, access, false),
                    Clock.systemUTC()));
            lease.lost().get();
            return Duration.ZERO;
        }
    }
}
