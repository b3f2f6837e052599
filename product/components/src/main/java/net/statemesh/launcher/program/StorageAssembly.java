// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.identity.PodAccount;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Parts;
import net.statemesh.mounts.FilesDriver;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.StorageService;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Transport;
import net.statemesh.volumes.cluster.Enrolment;

/** Starts the storage service in each kind of zone. On Kubernetes, it gets its certificate and the list of voters through the API. */
final class StorageAssembly {
    static final String VOTER_FOLDER = "voter";
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(5);

    /** What differs between the services that enroll through the API. */
    private record Settings(
            String node, String address, long reservedBytes, Path runFolder, Path pluginFolder, NodeMachine machine) {
        static Settings ofNode(RoleOptions options, NodeMachine machine) {
            return new Settings(
                    options.required("--node"),
                    options.required("--address"),
                    StorageProgram.RESERVED_BYTES,
                    Path.of(StoragePlaces.RUN_FOLDER),
                    options.file("--kubelet-folder").resolve("plugins_registry"),
                    machine);
        }

        Enrolment enroll(Supplier<KubernetesClient> connect, Path folder) throws IOException {
            return new Enrolment(connect, folder, node, InetAddress.ofLiteral(address), Clock.systemUTC());
        }
    }

    private StorageAssembly() {}

    static void inLocalZone(RoleOptions options) throws IOException, InterruptedException {
        StorageConfig config = Json.read(Files.readAllBytes(options.file("--config")), StorageConfig.class);
        try (RoleLife life = new RoleLife();
                StorageService service = new StorageService(config);
                FilesDriver _ = new FilesDriver(
                        config.node(),
                        Transport.socket(config.address()).getHostString(),
                        config.pluginFolder(),
                        FilesDriver.cacheBeside(config.folder()));
                Parts _ = RolePages.serve(
                        Transport.socket(config.statusAddress()),
                        Map.of(
                                "/readyz",
                                () -> Page.verdict(service.complaint().isEmpty(), service.complaint()),
                                StorageProgram.SYNCED,
                                () -> synced(service.syncProblems())),
                        service)) {
            life.untilSignalled();
        }
    }

    private static Page synced(List<String> problems) {
        return Page.verdict(problems.isEmpty(), problems.isEmpty() ? "in sync" : String.join("\n", problems));
    }

    /** Runs on the host with the node's own credentials, and reconnects when they are renewed. */
    static void onEnrolledNode(RoleOptions options) throws IOException, InterruptedException {
        Settings settings = Settings.ofNode(
                options,
                Boolean.parseBoolean(options.text("--shared-kernel")) ? NodeMachine.VIRTUAL : NodeMachine.WHOLE);
        Path data = options.file("--data");
        Path credentials = Optional.ofNullable(KubeconfigAccess.of(options).getClientCertFile())
                .map(Path::of)
                .orElse(options.file("--kubeconfig"));
        AtomicReference<String> used = new AtomicReference<>(Files.readString(credentials));
        AtomicFile.makeFolder(data);
        try (RoleLife life = new RoleLife();
                FilesDriver _ = new FilesDriver(
                        settings.node(), settings.address(), settings.pluginFolder(), FilesDriver.cacheBeside(data));
                Enrolment enrolment = settings.enroll(() -> KubeconfigAccess.client(options), data);
                Daemon _ = Daemon.start("credentials", Set.of(IOException.class), () -> {
                    String current = Files.readString(credentials);
                    if (!current.equals(used.getAndSet(current))) {
                        enrolment.reconnect();
                    }
                    return RELOAD_INTERVAL;
                })) {
            serve(settings, enrolment, life, () -> DiskLimit.volumeCapacityBytes(NodePaths.MACHINE));
        }
    }

    static void inPod(RoleOptions options) throws IOException, InterruptedException {
        Config access = PodAccount.access();
        Settings settings = Settings.ofNode(options, NodeMachine.aroundContainer());
        try (RoleLife life = new RoleLife();
                Enrolment enrolment = settings.enroll(
                        () -> new KubernetesClientBuilder().withConfig(access).build(),
                        Path.of(StoragePlaces.DATA_FOLDER))) {
            serve(settings, enrolment, life, () -> Long.MAX_VALUE);
        }
    }

    /** Votes on the catalog, and runs the volume controller while it has the Lease. The whole disk is reserved, so it gets no replica. */
    static void onControlMachine(RoleOptions options) throws IOException, InterruptedException {
        ControlMachine machine = ControlMachine.read(new ZoneFolder(options.file("--data")));
        Path home = machine.home(StorageProgram.CONTROL_NAME);
        Settings settings = new Settings(
                Voter.onControlMachine(machine.name()),
                machine.meshAddress(),
                Long.MAX_VALUE,
                home.resolve("run"),
                home.resolve("csi"),
                NodeMachine.VIRTUAL);
        Supplier<KubernetesClient> connect =
                () -> RoleClient.of(ControlMachine.LOCAL_API, machine.folder().pki(), StorageProgram.CONTROL_NAME);
        AtomicFile.makeFolder(home.resolve(VOTER_FOLDER));
        try (RoleLife life = new RoleLife();
                KubernetesClient client = connect.get();
                Parts term = new Parts();
                Daemon _ = Daemon.start(
                        "controller",
                        Set.of(IOException.class, KubernetesClientException.class, ExecutionException.class),
                        () -> VolumesAssembly.runTerm(machine, client, term));
                Enrolment enrolment = settings.enroll(connect, home.resolve(VOTER_FOLDER))) {
            serve(settings, enrolment, life, () -> Long.MAX_VALUE);
        }
    }

    /** Runs until the process is signalled, or must restart for a new certificate. */
    private static void serve(Settings settings, Enrolment enrolment, RoleLife life, LongSupplier capacityBytes)
            throws IOException, InterruptedException {
        Path folder = enrolment.await();
        StorageConfig config = new StorageConfig(
                settings.node(),
                StoragePlaces.at(settings.address(), StoragePlaces.SERVICE_PORT),
                StoragePlaces.at(settings.address(), StoragePlaces.STATUS_PORT),
                folder,
                settings.reservedBytes(),
                settings.runFolder(),
                settings.pluginFolder(),
                enrolment.credentials(),
                enrolment.directory().all(),
                enrolment.directory().controllerAddress());
        try (StorageService service =
                        new StorageService(config, enrolment::directory, settings.machine(), capacityBytes);
                Parts _ = RolePages.serve(
                        Transport.socket(config.statusAddress()),
                        Map.of(
                                "/livez", () -> Page.verdict(true, "it runs\n"),
                                "/readyz",
                                        () -> Page.verdict(
                                                service.hasCaughtUp(),
                                                service.complaint().isEmpty()
                                                        ? "its volume replicas are not in sync yet\n"
                                                        : service.complaint())),
                        service)) {
            life.untilSignalledOrFailed(enrolment.outdated());
        }
    }
}
