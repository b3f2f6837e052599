// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.control.ChainAdmissions;
import net.statemesh.launcher.control.ChainAttestations;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.EnrollmentPublisher;
import net.statemesh.launcher.control.ZoneAuthority;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.prometheus.ApplicationMetrics;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.registry.DeletedUploads;
import net.statemesh.launcher.registry.RegistryClearing;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.machine.Parts;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.usage.ResourceMetrics;

/** Starts the controllers and the scheduler, with the optional parts that each kind of zone adds to their process. */
final class MasterAssembly {
    static final String USER = "statemesh:master";
    static final int CONTROL_STATUS_PORT = 19_630;
    /** The name never changes, because the previous holder of the Lease has exited together with the API server. */
    private static final String EMBEDDED_CANDIDATE = "master-in-the-api-server";

    private MasterAssembly() {}

    /** Runs the master of a local zone, in one process with the embedded API server. */
    static void inLocalZone(RoleOptions options) throws IOException, InterruptedException {
        MasterFile file =
                JsonFile.read(options.file("--config"), MasterFile.class).orElseThrow();
        Path pki = Path.of(file.pki());
        ZoneFolder folder = new ZoneFolder(pki.resolve("..").normalize());
        Site site = Site.in(folder);
        String url = "https://" + file.listen().getFirst();
        InetSocketAddress reached = EmbeddedApi.reached(file);
        String registry = file.zone().registry();
        try (RoleLife life = new RoleLife();
                Parts parts = new Parts()) {
            ApiServer server = parts.keep(EmbeddedApi.start(file, pki));
            EmbeddedApi.install(url, pki, file, Programs.manifests(site));
            OnDemandImages images = OnDemandImages.of(folder, registry, registry);
            InetSocketAddress tokens = new InetSocketAddress(reached.getAddress(), RegistryTokens.PORT);
            parts.keep(new RegistryTokens(folder, EmbeddedApi.IDENTITY, tokens, url, registry))
                    .serving(images);
            parts.keep(DeletedUploads.start(() -> ComponentRecord.read(folder, "registry")
                    .filter(ComponentRecord::isAlive)
                    .map(ComponentRecord::pid)
                    .orElse(0L)));
            KubernetesClient client = parts.keep(RoleClient.of(url, pki, MasterProgram.NAME));
            Master master =
                    start(parts, client, new MasterConfig(USER, EMBEDDED_CANDIDATE, reached).asOnlyScheduler(), images);
            parts.keep(VolumesProgram.alarm(url, folder));
            parts.keep(ZoneConsole.start(site, RegistryTokens.PORT));
            Meters.inMaster(parts, client, master);
            Prometheus prometheus = new Prometheus(folder);
            if (prometheus.isEnabled()) {
                parts.keep(new ApplicationMetrics(client, master::leads, site.routerStatusPort())
                        .serve(prometheus, site.rootAddress()));
            }
            parts.keep(RegistryClearing.start(client, registry, folder.registryImages()));
            parts.keep(HealthAssembly.inLocalZone(site));
            ChainAttestations.start(site, client, parts);
            server.metrics().add(master.figures());
            life.untilSignalledOrFailed(master.ready());
        }
    }

    static void onControlMachine(RoleOptions options) throws IOException, InterruptedException {
        ControlMachine machine = ControlMachine.read(new ZoneFolder(options.file("--data")));
        ZoneFolder folder = machine.folder();
        ZoneIdentity identity = MasterProgram.CONTROL_IDENTITY;
        InetSocketAddress heartbeats = new InetSocketAddress(machine.meshAddress(), ControlMachine.API_PORT);
        OnDemandImages images =
                OnDemandImages.of(folder, machine.registry(), machine.settings().registry());
        try (RoleLife life = new RoleLife();
                Parts parts = new Parts()) {
            KubernetesClient client =
                    parts.keep(RoleClient.of(ControlMachine.LOCAL_API, folder.pki(), identity.name()));
            Master master = start(parts, client, new MasterConfig(USER, candidate(machine.name()), heartbeats), images);
            ControlImages.start(parts, machine, identity, client, images);
            if (machine.record().ownChain()) {
                ChainAdmissions.start(machine, client, parts);
            }
            ZoneAuthority.delegated(machine)
                    .ifPresent(authority -> ChainAdmissions.start(authority, master::leads, client, parts));
            EnrollmentPublisher.start(machine, master::leads, client, parts);
            ResourceMetrics usage = ControlMetrics.start(parts, machine, identity.name(), client, master);
            ControlAssessor.start(parts, machine, master, images, Meters.inMaster(parts, client, master));
            parts.keep(ZoneConsole.start(machine, RegistryTokens.PORT));
            parts.keep(new ApplicationMetrics(client, master::leads, IngressProgram.CONTROL_STATUS_PORT)
                    .serve(new Prometheus(folder), machine.meshAddress(), () -> ControlMetrics.allPods(usage)));
            parts.keep(RolePages.serve(
                    RolePages.onLoopback(CONTROL_STATUS_PORT),
                    Map.of(
                            "/readyz",
                            () -> Page.verdict(
                                    master.standing().isDone() && master.isAlive(),
                                    "it must take part in the leader election\n")),
                    master.figures()));
            life.untilSignalledOrFailed(master.ready());
        }
    }

    /** Runs a master for any API server. Without {@code --kubeconfig}, it uses its pod's service account. */
    static void alone(RoleOptions options) throws IOException, InterruptedException {
        String image = options.text("--members");
        if (image != null && options.text("--heartbeats") == null) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--members needs --heartbeats.",
                    List.of("members send their heartbeats to the address that --heartbeats names"),
                    List.of());
        }
        InetSocketAddress status = options.address("--status");
        String host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        MasterConfig config = new MasterConfig(USER, candidate(host), options.address("--heartbeats"), image);
        try (RoleLife life = new RoleLife();
                Parts parts = new Parts()) {
            KubernetesClient client = parts.keep(KubeconfigAccess.client(options));
            Master master =
                    start(parts, client, config, image == null ? ServiceImages.NONE : ServiceImages.ofProduct(image));
            parts.keep(RolePages.serve(
                    status,
                    Map.of(
                            "/livez",
                                    () -> Page.verdict(master.isAlive(), "it must take part in the leader election\n"),
                            "/readyz", () -> Page.verdict(master.standing().isDone(), "its cache must be synced\n")),
                    master.figures()));
            life.untilSignalledOrFailed(master.ready());
        }
    }

    private static Master start(Parts parts, KubernetesClient client, MasterConfig config, ServiceImages images) {
        return parts.keep(Master.start(client, config.providing(images).following(new ChainNodeSets())));
    }

    /** Kubernetes' own controllers use the same form, so that the Lease shows which machine or pod leads. */
    private static String candidate(String host) {
        return host + "_" + UUID.randomUUID();
    }
}
