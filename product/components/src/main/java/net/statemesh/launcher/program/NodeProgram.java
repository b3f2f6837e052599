// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.join.client.ApiBalancer;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.client.NodeTrust;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.containerd.RegistryMirrors;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.upgrade.UpgradePoller;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Parts;
import net.statemesh.node.health.MemberLoop;
import net.statemesh.node.kube.KubernetesApi;
import net.statemesh.node.kvm.KvmPlugin;
import net.statemesh.node.pod.KubeletFence;
import net.statemesh.node.preflight.Kvm;

/** The node service of an enrolled machine: it renews the certificates, balances the API servers, and is the node's health member. */
final class NodeProgram implements Program {
    /** Also how soon a node learns of a new control machine. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(5);

    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(5);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration STORAGE_INTERVAL = Duration.ofSeconds(1);
    /** The kubelet's port number, over UDP. */
    private static final int HEALTH_PORT = 10_250;

    @Override
    public String name() {
        return "node-service";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--data", "--node-key", "--state"),
                Set.of("--kvm", "--storage"),
                "--data DIR --node-key FILE --state DIR [--kvm DEVICE] [--storage DIR]",
                NodeProgram::run));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.EnrolledNode node)) {
            return List.of();
        }
        NodePaths paths = node.paths();
        return List.of(ProcessDefinition.of(name(), () -> {
                    List<String> options = new ArrayList<>(List.of(
                            "--data",
                            paths.node().path().toString(),
                            "--node-key",
                            paths.nodeKey().toString(),
                            "--state",
                            Files.createDirectories(paths.member()).toString(),
                            "--storage",
                            paths.storage().toString()));
                    if (node.hasKvm()) {
                        Files.createDirectories(KvmPlugin.FOLDER);
                        options.addAll(List.of("--kvm", Kvm.DEVICE.toString()));
                    }
                    return Host.product(name(), "node service", name(), options.toArray(String[]::new));
                })
                .sharing(SharedProcess.MACHINE)
                .startingWithMesh());
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        NodeFolder folder = new NodeFolder(options.file("--data"));
        NodeFolder.State state = state(folder);
        SigningKey nodeKey = KeyFile.read(options.file("--node-key"));
        Optional<Path> storage = Optional.ofNullable(options.text("--storage")).map(Path::of);
        AtomicBoolean needsStorage =
                new AtomicBoolean(storage.map(Files::exists).orElse(true));
        RenewalWakeup wakeup = new RenewalWakeup();
        try (RoleLife life = new RoleLife();
                Daemon _ = HealthAssembly.onNode(folder, state.grant().name());
                Daemon _ = UpgradePoller.start();
                Daemon _ = DiskLimit.start();
                KubeletFence fence = new KubeletFence(ContainerdPaths.SOCKET);
                ApiBalancer balancer =
                        new ApiBalancer(NodeFolder.API_PORT, state.zone().inMesh(NodeFolder.API_PORT));
                Daemon _ = Daemon.start(
                        "renewal",
                        Set.of(StateMeshException.class, IOException.class),
                        () -> wakeup.await(renew(folder, nodeKey, balancer)));
                Daemon _ = Daemon.start(
                        "operator-settings",
                        Set.of(StateMeshException.class, IOException.class),
                        new SettingsPublisher(NodePaths.MACHINE, state.grant().name())::take);
                Daemon _ = Daemon.start("registry-mirrors", Set.of(IOException.class), () -> {
                    new RegistryMirrors(folder).preferReachable(state(folder).zone(), RegistryTokens.PORT);
                    return PROBE_INTERVAL;
                });
                Daemon _ = storage.map(data -> keepStorageFolder(data, needsStorage))
                        .orElse(null);
                Parts member = new Parts()) {
            // These hold a socket inside their loop, which must be free before the next start.
            member.keep(
                    Daemon.start(
                                    "health-member",
                                    Set.of(IOException.class),
                                    () -> runMember(
                                            folder,
                                            state.grant(),
                                            options.file("--state"),
                                            fence,
                                            needsStorage,
                                            wakeup))::closeAndWait);
            member.keep(ImageService.start(
                    NodePaths.MACHINE,
                    state.zone().registry(),
                    () -> ScratchContainerd.start(NodePaths.MACHINE, RuntimeCondition.searchPath()))::closeAndWait);
            if (options.text("--kvm") != null) {
                member.keep(KvmPlugin.start(KvmPlugin.FOLDER, options.required("--kvm"))::closeAndWait);
            }
            life.untilSignalled();
        }
    }

    /** The storage service waits for this folder. It has its own loop, so that a full disk does not interrupt the heartbeats. */
    static Daemon keepStorageFolder(Path folder, AtomicBoolean isNeeded) {
        return Daemon.start("storage-folder", Set.of(IOException.class), () -> {
            if (isNeeded.get() && !Files.isDirectory(folder)) {
                AtomicFile.makeFolder(folder);
            }
            return STORAGE_INTERVAL;
        });
    }

    private static Duration renew(NodeFolder folder, SigningKey nodeKey, ApiBalancer balancer) throws IOException {
        ZoneProfile zone = folder.renew(state(folder), nodeKey).zone();
        balancer.use(zone.inMesh(NodeFolder.API_PORT));
        ChainUrls.update(Objects.requireNonNull(folder.path().getParent()), zone);
        new NodeTrust(folder).follow(state(folder), nodeKey, new TrustRestarts(NodePaths.MACHINE));
        return RENEWAL_INTERVAL;
    }

    /** Fails until the mesh address exists. Heartbeats continue while the API client is replaced for a new certificate. */
    private static Duration runMember(
            NodeFolder folder,
            NodeAssignment grant,
            Path state,
            KubeletFence fence,
            AtomicBoolean needsStorage,
            RenewalWakeup wakeup)
            throws IOException, InterruptedException {
        try (MemberLoop member = new MemberLoop(
                grant.name(),
                new InetSocketAddress(grant.address(), HEALTH_PORT),
                state,
                Clock.systemUTC().millis(),
                fence::lease)) {
            RuntimeCondition runtime = new RuntimeCondition();
            while (true) {
                String certificate = Files.readString(folder.clientCertificate());
                try (KubernetesApi api = KubernetesApi.open(grant.name(), folder.kubeconfig());
                        Daemon _ = runtime.reportTo(api)) {
                    api.followHealth(member::follow);
                    api.followOwnNode(wakeup::observe);
                    if (!needsStorage.get()) {
                        api.followStorageWakeup(() -> needsStorage.set(true));
                    }
                    while (certificate.equals(Files.readString(folder.clientCertificate()))) {
                        Thread.sleep(RELOAD_INTERVAL);
                    }
                }
            }
        }
    }

    private static NodeFolder.State state(NodeFolder folder) throws IOException {
        return folder.state().orElseThrow(() -> new IOException(folder.path() + " holds no enrollment"));
    }
}
