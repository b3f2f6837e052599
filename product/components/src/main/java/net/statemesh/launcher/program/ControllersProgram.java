// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.install.MasterPods;

/**
 * Controllers and scheduler outside the API server's process, over any conformant API server. Of all masters of a zone one leads; the
 * others stand by.
 */
public final class ControllersProgram implements Program {
    private static final String MASTER = "statemesh:master";

    /** How one outside the cluster reaches the API server. */
    public static Path kubeconfig(ZoneFolder folder) {
        return folder.master().resolve("kubeconfig");
    }

    @Override
    public String name() {
        return "controllers";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of(),
                Set.of("--kubeconfig", "--heartbeats", "--members", "--status"),
                "[--kubeconfig FILE] [--heartbeats HOST:PORT [--members IMAGE]] [--status HOST:PORT]",
                ControllersProgram::run));
    }

    @Override
    public List<HasMetadata> pods(ZoneSettings zone, String image) {
        return List.of(MasterPods.deployment(image));
    }

    /**
     * Becomes a master: without {@code --kubeconfig} as the account of the pod that this process is in; without {@code --heartbeats}, where
     * nodes reach it, only leases tell how nodes are; {@code /livez} and {@code /readyz} are answered at {@code --status}.
     */
    private static void run(RoleOptions options) throws InterruptedException, IOException {
        if (options.text("--members") != null && options.text("--heartbeats") == null) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--members needs --heartbeats.",
                    List.of("members send their heartbeats to the address that --heartbeats names"),
                    List.of());
        }
        InetSocketAddress status = options.address("--status");
        String image = options.text("--members");
        MasterConfig config = new MasterConfig(MASTER, candidate(), options.address("--heartbeats"), image)
                .providing(image == null ? ServiceImages.NONE : ServiceImages.ofProduct(image))
                .following(new ChainNodeSets());
        try (RoleLife life = new RoleLife();
                KubernetesClient client = new KubernetesClientBuilder()
                        .withConfig(KubeconfigAccess.of(options))
                        .build();
                Master master = Master.start(client, config);
                Metrics metrics = new Metrics(master.figures());
                StatusPages _ = status == null ? null : pages(status, master, metrics)) {
            life.untilSignalledOrFailed(master.ready());
        }
    }

    /** As Kubernetes' own controllers have it, so that the Lease tells which pod or machine leads. */
    private static String candidate() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip() + "_" + UUID.randomUUID();
    }

    private static StatusPages pages(InetSocketAddress address, Master master, Metrics metrics) throws IOException {
        return StatusPages.start(
                address,
                Map.of(
                        Metrics.PATH,
                        metrics::page,
                        "/livez",
                        () -> Page.verdict(master.isAlive(), "it must take part in the leader election\n"),
                        "/readyz",
                        () -> Page.verdict(master.standing().isDone(), "its cache must be synced\n")));
    }
}
