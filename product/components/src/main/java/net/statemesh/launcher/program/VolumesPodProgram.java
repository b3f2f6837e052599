// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.identity.PodAccount;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.volumes.VolumeController;
import net.statemesh.volumes.backup.S3Bucket;
import net.statemesh.volumes.cluster.ClusterMembership;
import net.statemesh.volumes.cluster.ControllerLease;
import net.statemesh.zone.install.ZonePods;

/** The controller of volumes as a pod of somebody's Kubernetes. */
final class VolumesPodProgram implements Program {
    @Override
    public String name() {
        return "volume-controller-pod";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--address", "--keys"),
                Set.of("--near-buckets"),
                "--address IP --keys DIR [--near-buckets true]",
                VolumesPodProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        String address = StoragePlaces.at(options.required("--address"), StoragePlaces.CONTROLLER_PORT);
        boolean nearBuckets = Boolean.parseBoolean(options.text("--near-buckets"));
        try (RoleLife life = new RoleLife();
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(PodAccount.access())
                        .build();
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
                Metrics metrics = new Metrics();
                StatusPages _ = StatusPages.start(
                        new InetSocketAddress(ZonePods.STATUS_PORT),
                        Map.of(
                                "/livez",
                                () -> Page.verdict(true, "it holds its Lease\n"),
                                "/readyz",
                                () -> Page.verdict(
                                        !membership.directory().founding(), "the voters have not responded yet\n"),
                                Metrics.PATH,
                                metrics::page))) {
            life.untilSignalledOrFailed(lease.lost());
        }
    }
}
