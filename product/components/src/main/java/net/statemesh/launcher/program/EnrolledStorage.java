// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.StorageService;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.storage.wire.Transport;
import net.statemesh.volumes.cluster.Enrolment;

/** A storage service that gets its certificate and the list of voters through the Kubernetes API. */
record EnrolledStorage(
        String node, String address, long reservedBytes, Path runFolder, Path pluginFolder, NodeMachine machine) {
    static EnrolledStorage onNode(RoleOptions options, NodeMachine machine) {
        return new EnrolledStorage(
                options.required("--node"),
                options.required("--address"),
                StorageProgram.RESERVED_BYTES,
                Path.of(StoragePlaces.RUN_FOLDER),
                options.file("--kubelet-folder").resolve("plugins_registry"),
                machine);
    }

    /** Runs until the process is signalled, or must restart for a new certificate. */
    void serve(Enrolment enrolment, RoleLife life) throws IOException, InterruptedException {
        Path folder = enrolment.await();
        StorageConfig config = new StorageConfig(
                node,
                StoragePlaces.at(address, StoragePlaces.SERVICE_PORT),
                StoragePlaces.at(address, StoragePlaces.STATUS_PORT),
                folder,
                reservedBytes,
                runFolder,
                pluginFolder,
                enrolment.credentials(),
                enrolment.directory().all(),
                enrolment.directory().controllerAddress());
        try (StorageService service = new StorageService(config, enrolment::directory, machine);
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
