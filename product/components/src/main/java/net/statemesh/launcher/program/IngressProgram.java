// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.Router;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.zone.install.RouterPods;
import org.jspecify.annotations.Nullable;

/** The HTTPS router. */
public final class IngressProgram implements Program {
    public static final String NAME = "ingress";

    static final ZoneIdentity IDENTITY = new ZoneIdentity(
            NAME, new Subject("statemesh:ingress", "statemesh:ingress"), Usage.CLIENT, List.of(), List.of());

    /** Where it reads what it was told. */
    public static Path config(ZoneFolder folder) {
        return folder.ingress().resolve("ingress.json");
    }

    /** How it reaches the API server as itself. */
    public static Path kubeconfig(ZoneFolder folder) {
        return folder.ingress().resolve("kubeconfig");
    }

    /**
     * Writes its configuration: for a zone on this machine, or outside a cluster.
     *
     * @param status host:port where it tells how it is; null: any free port
     */
    public static void writeConfig(ZoneFolder folder, int httpsPort, int httpPort, @Nullable String status)
            throws IOException {
        writeConfig(folder, httpsPort, httpPort, 0, status);
    }

    /** The same with a port for DNS; 0: none. */
    public static void writeConfig(ZoneFolder folder, int httpsPort, int httpPort, int dnsPort, @Nullable String status)
            throws IOException {
        writeConfig(folder, httpsPort, httpPort, dnsPort, status, null);
    }

    private static void writeConfig(
            ZoneFolder folder,
            int httpsPort,
            int httpPort,
            int dnsPort,
            @Nullable String status,
            @Nullable Endpoint console)
            throws IOException {
        RouterConfig config = new RouterConfig(
                kubeconfig(folder),
                List.of("[::]:" + httpsPort),
                List.of("[::]:" + httpPort),
                List.of(),
                status,
                folder.caCertificate(),
                folder.key(ZonePki.PUBLIC_CA),
                folder.ingress(),
                folder.log("access"),
                0,
                Limits.DEFAULTS,
                List.of("[::]:" + httpsPort),
                dnsPort == 0 ? List.of() : List.of("[::]:" + dnsPort),
                console);
        PrivateFile.write(config(folder), config.toJson());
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
        ZoneRecord zone = site.zone();
        return Optional.of(new Progress(
                NAME,
                "https :" + zone.httpsPort() + " · http :" + zone.httpPort() + " · CA "
                        + shortened.apply(site.folder().caCertificate().toString())));
    }

    @Override
    public Map<String, URI> metrics(Site site) {
        return Map.of(NAME, URI.create("http://127.0.0.1:" + site.routerStatusPort() + "/metrics"));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(IngressProgram::run));
    }

    private static void run(RoleOptions options) throws InterruptedException {
        try (RoleLife life = new RoleLife();
                Router router = Router.start(RouterConfig.read(options.file("--config")));
                Daemon _ = Meters.inRouter(router)) {
            life.untilSignalled();
        }
    }

    @Override
    public List<HasMetadata> pods(ZoneSettings zone, String image) {
        return List.of(RouterPods.daemonSet(zone, image));
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return List.of(new ControlRouter(machine));
    }

    private record OnMachine(Site site) implements Component {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ZoneIdentity> identities() {
            return List.of(IDENTITY);
        }

        @Override
        public void writeFiles() throws IOException {
            ZoneRecord zone = site.zone();
            site.storeKubeconfig(NAME, zone.apiUrl(), kubeconfig(site.folder()));
            writeConfig(
                    site.folder(),
                    zone.httpsPort(),
                    zone.httpPort(),
                    site.edge().dnsPort(),
                    "127.0.0.1:" + site.routerStatusPort(),
                    ZoneConsole.endpoint(site.folder(), ZoneConsole.port(site)));
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            String api = "127.0.0.1:" + site.zone().apiPort();
            return launch.ofProduct(NAME, NAME, config(site.folder()), List.of(api));
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            for (int port : List.of(site.zone().httpsPort(), site.zone().httpPort())) {
                if (!Listening.at("127.0.0.1:" + port)) {
                    return Optional.of("nothing listens at port " + port);
                }
            }
            return Optional.empty();
        }
    }
}
