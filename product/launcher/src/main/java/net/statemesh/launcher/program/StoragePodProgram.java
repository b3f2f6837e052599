// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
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
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.StorageService;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.storage.wire.Transport;
import net.statemesh.volumes.cluster.Enrolment;

/** The storage service as a pod of somebody's Kubernetes. */
final class StoragePodProgram implements Program {
    @Override
    public String name() {
        return "storage-pod";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--node", "--address", "--kubelet-folder"),
                Set.of(),
                "--node NAME --address IP --kubelet-folder DIR",
                StoragePodProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        String node = options.required("--node");
        String address = options.required("--address");
        Config access = PodAccount.access();
        try (Enrolment enrolment = new Enrolment(
                () -> new KubernetesClientBuilder().withConfig(access).build(),
                Path.of(StoragePlaces.DATA_FOLDER),
                node,
                InetAddress.ofLiteral(address),
                Clock.systemUTC())) {
            Path folder = enrolment.await();
            StorageConfig config = new StorageConfig(
                    node,
                    StoragePlaces.at(address, StoragePlaces.SERVICE_PORT),
                    StoragePlaces.at(address, StoragePlaces.STATUS_PORT),
                    folder,
                    StorageProgram.RESERVED_BYTES,
                    Path.of(StoragePlaces.RUN_FOLDER),
                    options.file("--kubelet-folder").resolve("plugins_registry"),
                    enrolment.credentials(),
                    enrolment.directory().all(),
                    enrolment.directory().controllerAddress());
            try (RoleLife life = new RoleLife();
                    StorageService service =
                            new StorageService(config, enrolment::directory, NodeMachine.aroundContainer());
                    Metrics metrics = new Metrics(service);
                    StatusPages _ = StatusPages.start(
                            Transport.socket(config.statusAddress()),
                            Map.of(
                                    "/livez",
                                    () -> Page.verdict(true, "it runs\n"),
                                    "/readyz",
                                    () -> Page.verdict(
                                            service.hasCaughtUp(),
                                            service.complaint().isEmpty()
                                                    ? "its volume replicas are not in sync yet\n"
                                                    : service.complaint()),
                                    Metrics.PATH,
                                    metrics::page))) {
                life.untilSignalledOrFailed(enrolment.outdated());
            }
        }
    }
}
