// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.PodAccess;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.kube.embedded.crud.AuthorStamp;
import net.statemesh.kube.embedded.standing.ApiService;
import net.statemesh.kube.embedded.webhook.Exemptions;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.console.EmbeddedAuditLog;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.prometheus.ApplicationMetrics;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.network.ZoneRanges;
import net.statemesh.node.pod.PodSupport;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.exact.ServerSideApply;
import net.statemesh.zone.install.ConsoleManifests;
import net.statemesh.zone.install.PublicAuthority;
import net.statemesh.zone.install.RegistryRoles;
import net.statemesh.zone.install.VolumeManifests;
import net.statemesh.zone.install.ZoneInstaller;

/** API server, controllers and scheduler in one process; the last two are ordinary clients of the first. */
public final class MasterProgram implements Program {
    public static final String NAME = "master";

    private static final String API_SERVER = "api-server";
    private static final String MASTER = "statemesh:master";

    /** No webhook is asked about what it does: one that made the start fail could never be removed. */
    private static final String INSTALLER = "statemesh:installer";

    /** Always the same: whoever had this name before ended with the API server that it was in, and need not be waited for. */
    private static final String CANDIDATE = "master-in-the-api-server";

    /** Where it reads what it was told. */
    public static Path config(ZoneFolder folder) {
        return folder.master().resolve("master.json");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Component> components(Site site) {
        return List.of(new OnMachine(site));
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return Optional.of(new Progress(
                NAME,
                "API " + site.zone().apiUrl() + " · kubeconfig "
                        + shortened.apply(site.folder().kubeconfig().toString())));
    }

    @Override
    public Map<String, URI> metrics(Site site) {
        return Map.of(NAME, URI.create(site.zone().apiUrl() + "/metrics"));
    }

    /** What is missing until the API answers and the master has written down what the zone is. */
    public static Optional<String> missing(ApiClient api) {
        try {
            api.get("/readyz");
            return api.find(ApiPaths.zoneSettings()).isEmpty()
                    ? Optional.of("the zone's settings are not written yet: " + ApiPaths.zoneSettings())
                    : Optional.empty();
        } catch (StateMeshException e) {
            return Optional.of(Unanswered.text(e));
        }
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(MasterProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        MasterFile file =
                JsonFile.read(options.file("--config"), MasterFile.class).orElseThrow();
        // else SQLite's driver unpacks it for each process into /tmp, where those of killed processes stay
        System.setProperty(
                "org.sqlite.lib.path",
                Product.running().root().resolve("native").toString());
        Path pki = Path.of(file.pki());
        String url = "https://" + file.listen().getFirst();
        try (RoleLife life = new RoleLife();
                ApiServer server = startApiServer(file, pki)) {
            install(url, pki, file);
            ZoneFolder folder = new ZoneFolder(pki.resolve("..").normalize());
            InetSocketAddress tokens = new InetSocketAddress(reached(file).getHost(), RegistryTokens.PORT);
            String registry = file.zone().registry();
            OnDemandImages images = OnDemandImages.of(folder, registry, registry);
            try (RegistryTokens _ = new RegistryTokens(folder, API_SERVER, tokens, url, registry).serving(images);
                    KubernetesClient client = RoleClient.of(url, pki, NAME);
                    Master master = Master.start(
                            client,
                            new MasterConfig(MASTER, CANDIDATE, health(file))
                                    .asOnlyScheduler()
                                    .providing(images)
                                    .following(new ChainNodeSets()));
                    Daemon _ = VolumesProgram.alarm(url, folder);
                    Parts _ = ZoneConsole.start(Site.in(folder), RegistryTokens.PORT);
                    Parts _ = Meters.inMaster(client, master);
                    Parts _ = applicationMetrics(folder, client, master);
                    RegistryClearing _ = RegistryClearing.start(client, registry, folder.registryImages())) {
                server.metrics().add(master.figures());
                life.untilSignalledOrFailed(master.ready());
            }
        }
    }

    private static Parts applicationMetrics(ZoneFolder folder, KubernetesClient client, Master master)
            throws IOException {
        Prometheus prometheus = new Prometheus(folder);
        if (!prometheus.isEnabled()) {
            return new Parts();
        }
        Site site = Site.in(folder);
        return new ApplicationMetrics(client, master::leads, site.routerStatusPort())
                .serve(prometheus, site.rootAddress());
    }

    /** Heartbeats come where nodes reach the API: the same number, over UDP. */
    private static InetSocketAddress health(MasterFile file) {
        URI reached = reached(file);
        return new InetSocketAddress(reached.getHost(), reached.getPort());
    }

    /** Where nodes reach the API. */
    private static URI reached(MasterFile file) {
        return URI.create("udp://" + file.listen().getLast());
    }

    static ApiServer startApiServer(MasterFile file, Path pki) throws IOException {
        // Scaling and stopping create no release, so they do not change the author.
        AuthorStamp authors = new AuthorStamp(
                "applications." + ApiGroup.GROUP, Annotations.AUTHOR, List.of("replicas", "stopped"), List.of(MASTER));
        return ApiServer.start(
                apiServer(file, pki),
                new EmbeddedAuditLog(Path.of(file.stateFolder()), Clock.systemUTC()),
                List.of(authors));
    }

    static ApiServerConfig apiServer(MasterFile file, Path pki) {
        Path authority = pki.resolve("zone-ca.crt");
        Path certificate = pki.resolve(API_SERVER + ".crt");
        Path key = pki.resolve(API_SERVER + ".key");
        String host = reached(file).getHost();
        return new ApiServerConfig(
                        Path.of(file.stateFolder()),
                        file.listen(),
                        certificate,
                        key,
                        authority,
                        certificate,
                        key,
                        authority,
                        new NodeLabels(Labels.GIVEN_TO_NODES, Labels.SAID_ONCE_BY_NODES))
                .withServiceAddresses(ZoneRanges.ofServices(Ipv4Range.of(host)))
                .withPodAccess(new PodAccess(host, authority, ZoneRanges.ofPods(Ipv4Range.of(host))))
                .withPodCheck(PodSupport::problems)
                .withExemptions(new Exemptions(List.of(INSTALLER), List.of(SystemNames.NAMESPACE)));
    }

    static void install(String server, Path pki, MasterFile file) {
        try (KubernetesClient administrator = RoleClient.ofAdministrator(server, pki, INSTALLER)) {
            new ZoneInstaller(
                            administrator,
                            Stream.concat(
                                            VolumeManifests.all().stream(),
                                            Stream.concat(
                                                    RegistryRoles.all().stream(), ConsoleManifests.roles().stream()))
                                    .toList())
                    .onOwnEngine()
                    .install(file.zone());
            // no other controller is here: an Ingress without a class is the zone's
            IngressClass onlyClass = IngressClasses.own(true);
            administrator.resource(onlyClass).patch(ServerSideApply.as("statemesh-engine"), onlyClass);
            new PublicAuthority(administrator)
                    .ensure(
                            file.zone(),
                            () -> Identity.load(pki.resolve("public-ca.crt"), pki.resolve("public-ca.key")));
        }
    }

    private record OnMachine(Site site) implements Component {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ZoneIdentity> identities() {
            List<ZoneIdentity> own = List.of(
                    new ZoneIdentity(
                            NAME, new Subject(MASTER, "statemesh:masters"), Usage.CLIENT, List.of(), List.of()),
                    RegistryTokens.REVIEWER,
                    ZoneConsole.IDENTITY,
                    new ZoneIdentity(
                            API_SERVER,
                            new Subject("statemesh:api-server"),
                            Usage.CLIENT_AND_SERVER,
                            List.of(
                                    "localhost",
                                    "kubernetes",
                                    "kubernetes.default",
                                    "kubernetes.default.svc",
                                    "kubernetes.default.svc.cluster.local"),
                            List.of(
                                    "127.0.0.1",
                                    site.rootAddress(),
                                    ApiService.address(ZoneRanges.ofServices(Ipv4Range.of(site.rootAddress()))))));
            return new Prometheus(site.folder()).withIdentity(site.rootAddress(), own);
        }

        @Override
        public void writeFiles() throws IOException {
            ZoneFolder folder = site.folder();
            ZoneRecord zone = site.zone();
            ChainRecord chain = site.chain();
            String elector = chain.elections() ? String.join(",", chain.rpcAt("127.0.0.1")) : "";
            JsonFile.write(
                    config(folder),
                    new MasterFile(
                            folder.master().toString(),
                            List.of("127.0.0.1:" + zone.apiPort(), site.rootAddress() + ":" + zone.apiPort()),
                            folder.pki().toString(),
                            new ZoneSettings(
                                    zone.name(),
                                    zone.domain(),
                                    zone.httpsPort(),
                                    zone.httpPort(),
                                    zone.registry(),
                                    "",
                                    elector,
                                    site.edge(),
                                    zone.allowUnisolated())));
            site.storeKubeconfig(NAME, zone.apiUrl(), ControllersProgram.kubeconfig(folder));
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.ofProduct(NAME, NAME, config(site.folder()), List.of());
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            String tokens = site.rootAddress() + ":" + RegistryTokens.PORT;
            return MasterProgram.missing(api)
                    .or(() -> Listening.at(tokens)
                            ? Optional.empty()
                            : Optional.of("the registry's token service does not listen at " + tokens));
        }
    }
}
