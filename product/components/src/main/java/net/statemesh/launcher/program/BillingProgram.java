// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.service.Service;
import net.statemesh.daemon.Metrics;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.machine.AtomicFile;
import net.statemesh.metering.zone.MeteringObjects;

/** The billing service. Only one machine of a billed zone runs it. */
final class BillingProgram implements Program {
    private static final String NAME = BillingProcess.NAME;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isEssential() {
        return false;
    }

    @Override
    public List<Component> components(Site site) {
        return BillingRecord.isIn(site.folder()) ? List.of(new Local(NAME, site)) : List.of();
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return BillingRecord.isIn(machine.folder())
                        && !machine.settings().chain().isEmpty()
                ? List.of(new Control(NAME, machine))
                : List.of();
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return BillingRecord.in(site.folder())
                .map(settings -> new Progress(
                        NAME,
                        "in development dollars; "
                                + (settings.sponsorsProjects()
                                        ? "the zone's wallet pays for projects without one"
                                        : "every project needs a wallet or a credit")));
    }

    @Override
    public Map<String, URI> metrics(Site site) {
        return BillingRecord.isIn(site.folder())
                ? Map.of(NAME, URI.create("http://" + status(LedgerDatabase.of(site)) + Metrics.PATH))
                : Map.of();
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(BillingProcess::run));
    }

    private static String status(LedgerDatabase database) {
        return "127.0.0.1:" + BillingProcess.statusPort(database);
    }

    private static Optional<String> unready(LedgerDatabase database) {
        return ReadyPage.lines(status(database), "/readyz")
                .orElse(List.of("it does not respond at " + status(database)))
                .stream()
                .findFirst();
    }

    private static List<ZoneIdentity> identityAt(String address) {
        return List.of(new ZoneIdentity(
                NAME,
                new Subject(MeteringObjects.BILLING_GROUP, MeteringObjects.BILLING_GROUP),
                Usage.CLIENT_AND_SERVER,
                List.of(),
                List.of(address)));
    }

    private static Path configIn(ZoneFolder folder) {
        return BillingRecord.home(folder).resolve("process.json");
    }

    private static void write(
            LedgerDatabase database, String zone, String apiServer, String rpcUrl, String address, boolean isLocal)
            throws IOException {
        ZoneFolder folder = database.folder();
        Files.setPosixFilePermissions(BillingRecord.home(folder), AtomicFile.PROGRAM);
        String digest =
                Sha256.of(Sha256.of(BillingRecord.file(folder)) + database.url().password());
        JsonFile.write(
                configIn(folder),
                new BillingProcess(
                        folder.root().toString(), zone, apiServer, rpcUrl, address, database.port(), isLocal, digest));
    }

    private record Local(String name, Site site) implements Component {
        @Override
        public List<ZoneIdentity> identities() {
            return identityAt(site.rootAddress());
        }

        @Override
        public void writeFiles() throws IOException {
            write(
                    LedgerDatabase.of(site),
                    site.zone().name(),
                    site.zone().apiUrl(),
                    site.chain().rpc(),
                    site.rootAddress(),
                    true);
        }

        /** It starts after the chain, which it needs, and so does not compete with the start of the nodes. */
        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.ofProduct(
                            NAME,
                            NAME,
                            configIn(site.folder()),
                            List.of("127.0.0.1:" + site.zone().apiPort()))
                    .startingAfter(List.of(URI.create(site.chain().rpc()).getAuthority()));
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            return unready(LedgerDatabase.of(site));
        }
    }

    private record Control(String name, ControlMachine machine) implements ControlComponent {
        private LedgerDatabase database() {
            return LedgerDatabase.onControlMachine(machine.folder());
        }

        @Override
        public List<ZoneIdentity> identities() {
            return identityAt(machine.address());
        }

        @Override
        public List<Port> ports() {
            return List.of(Port.tcp(BillingProcess.PORT), Port.tcp(BillingProcess.statusPort(database())));
        }

        @Override
        public Service configure() throws IOException {
            ZoneSettings zone = machine.settings();
            write(
                    database(),
                    zone.name(),
                    ControlMachine.LOCAL_API,
                    zone.chainUrls().getFirst(),
                    machine.address(),
                    zone.domain().endsWith(".localhost"));
            Path config = configIn(machine.folder());
            return Host.product(NAME, "StateMesh zone: billing", NAME, "--config", config.toString())
                    .reading(config)
                    .confinedTo(BillingRecord.home(machine.folder()));
        }

        @Override
        public Optional<String> missing() {
            return unready(database());
        }

        @Override
        public List<Path> backedUp() {
            return List.of(BillingRecord.home(machine.folder()));
        }
    }
}
