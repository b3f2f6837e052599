// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cluster.Sha256;
import net.statemesh.daemon.Metrics;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.billing.LedgerRecord;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.Role;
import net.statemesh.machine.AtomicFile;
import net.statemesh.metering.zone.MeteringObjects;

/** The billing service. It is active on one control machine, and on standby on the others. */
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
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.Control control) || !BillingRecord.isIn(control.folder())) {
            return List.of();
        }
        return switch (control) {
            // It starts after the chain, which it needs, and so does not compete with the start of the nodes.
            case Placement.LocalZone zone ->
                List.of(definition(
                                zone,
                                zone.site().zone().name(),
                                zone.site().chain().rpc(),
                                zone.internalAddress(),
                                true)
                        .needs(zone.apiAddress())
                        .startingAfter(zone.chainAddresses()));
            case Placement.OnControlMachine(ControlMachine machine)
            when !machine.settings().chain().isEmpty() -> {
                ZoneSettings zone = machine.settings();
                yield List.of(definition(
                        control,
                        zone.name(),
                        chainUrl(machine),
                        machine.address(),
                        zone.domain().endsWith(".localhost")));
            }
            case Placement.OnControlMachine _ -> List.of();
        };
    }

    /** A machine that has a node of the zone's own chain uses it, because the validator can change. */
    private static String chainUrl(ControlMachine machine) {
        return new OwnChain(machine.folder()).exists()
                        && OwnChain.validator(
                                        machine.settings(), machine.record().members())
                                .isPresent()
                ? machine.record().self().chainUrl()
                : machine.settings().chainUrls().getFirst();
    }

    static LedgerDatabase database(Placement.Control place) {
        return place instanceof Placement.LocalZone(Site site)
                ? LedgerDatabase.of(site)
                : LedgerDatabase.onControlMachine(place.folder());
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

    private static ProcessDefinition definition(
            Placement.Control place, String zone, String rpcUrl, String address, boolean isLocal) {
        ZoneFolder folder = place.folder();
        LedgerDatabase database = database(place);
        Path home = BillingRecord.home(folder);
        Path file = home.resolve("process.json");
        return ProcessDefinition.ofConfig(NAME, "StateMesh zone: billing", NAME, file, () -> {
                    Files.setPosixFilePermissions(home, AtomicFile.PROGRAM);
                    LedgerRecord shared = LedgerRecord.in(folder);
                    String digest = Sha256.of(Sha256.of(BillingRecord.file(folder))
                            + database.url().password()
                            + shared.digest()
                            + shared.address());
                    JsonFile.write(
                            file,
                            new BillingProcess(
                                    folder.root().toString(),
                                    zone,
                                    place.apiUrl(),
                                    rpcUrl,
                                    address,
                                    database.port(),
                                    isLocal,
                                    digest));
                })
                .asService(service -> service.confinedTo(home))
                .identities(List.of(ZoneIdentity.peer(
                        NAME, new Subject(MeteringObjects.BILLING_GROUP, MeteringObjects.BILLING_GROUP), address)))
                .ports(Port.tcp(BillingProcess.PORT), Port.tcp(BillingProcess.statusPort(database)))
                .backedUp(home)
                .metricsAt("http://" + status(database) + Metrics.PATH)
                .readyUnless(() -> unready(database));
    }
}
