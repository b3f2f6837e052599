// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.capacity.assess.AssessorManifests;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.daemon.Metrics;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.HealthProbe;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.launcher.registry.ReplicaServer;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.zone.install.ConsoleManifests;
import net.statemesh.zone.install.RegistryRoles;

/** The master, with the console and the token service of the registry. In a local zone, its process also runs the API server. */
public final class MasterProgram implements Program {
    public static final String NAME = "master";

    static final ZoneIdentity CONTROL_IDENTITY = identity("zone-master");

    /** Where it reads what it was told. */
    public static Path config(ZoneFolder folder) {
        return folder.master().resolve("master.json");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return switch (place) {
            case Placement.LocalZone zone -> List.of(inLocalZone(zone.site()));
            case Placement.OnControlMachine control -> List.of(onMachine(control.machine()));
            case Placement.LocalNode _, Placement.EnrolledNode _ -> List.of();
        };
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return Optional.of(new Progress(
                NAME,
                "API " + site.zone().apiUrl() + " · kubeconfig "
                        + shortened.apply(site.folder().kubeconfig().toString())));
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
    public List<String> loggers() {
        return List.of(
                "net.statemesh.zone.",
                "net.statemesh.capacity.",
                "net.statemesh.console.",
                "net.statemesh.launcher.registry.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(MasterAssembly::inLocalZone));
    }

    @Override
    public Map<String, Role> roles() {
        return Map.of(
                NAME,
                role().orElseThrow(),
                CONTROL_IDENTITY.name(),
                new Role(Set.of("--data"), Set.of(), "--data DIR", MasterAssembly::onControlMachine));
    }

    private static ZoneIdentity identity(String name) {
        return ZoneIdentity.client(name, new Subject(MasterAssembly.USER, SystemNames.MASTERS_GROUP));
    }

    private static List<HasMetadata> manifests() {
        return Stream.concat(RegistryRoles.all().stream(), ConsoleManifests.roles().stream())
                .toList();
    }

    private static ProcessDefinition inLocalZone(Site site) {
        List<ZoneIdentity> identities =
                List.of(identity(NAME), RegistryTokens.REVIEWER, ZoneConsole.IDENTITY, EmbeddedApi.identity(site));
        return ProcessDefinition.ofConfig(NAME, "master", NAME, config(site.folder()), () -> writeConfig(site))
                .identities(new Prometheus(site.folder()).withIdentity(site.rootAddress(), identities))
                .manifests(MasterProgram::manifests)
                .metricsAt(site.zone().apiUrl() + Metrics.PATH)
                .readyUnlessApi(api -> missing(api)
                        .or(() -> ControlComponent.unlessListening(site.rootAddress(), RegistryTokens.PORT)));
    }

    private static void writeConfig(Site site) throws IOException {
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

    private static ProcessDefinition onMachine(ControlMachine machine) {
        String name = CONTROL_IDENTITY.name();
        int statusPort = MasterAssembly.CONTROL_STATUS_PORT;
        List<ZoneIdentity> identities = List.of(
                CONTROL_IDENTITY,
                RegistryTokens.REVIEWER,
                ZoneConsole.IDENTITY,
                ControlMetrics.IDENTITY,
                ControlAssessor.IDENTITY,
                RegistryProgram.identity(machine));
        return ProcessDefinition.ofRole(
                        name,
                        "StateMesh zone: master",
                        name,
                        "--data",
                        machine.folder().root())
                // A machine that takes over the chain restarts its master, which then admits nodes there.
                .asService(service -> service.withEnvironment(
                                "STATEMESH_VALIDATES",
                                Boolean.toString(machine.record().ownChain()))
                        .confinedTo(machine.home(RegistryProgram.NAME), ZoneConsole.home(machine)))
                .sharing(SharedProcess.CONTROL)
                .identities(new Prometheus(machine.folder()).withIdentity(machine.meshAddress(), identities))
                .ports(
                        Port.udp(ControlMachine.API_PORT),
                        Port.tcp(RegistryTokens.PORT),
                        Port.tcp(ReplicaServer.PORT),
                        Port.tcp(statusPort),
                        Port.tcp(ZoneConsole.CONTROL_PORT),
                        Port.tcp(ControlMetrics.PORT))
                .manifests(() -> Stream.of(manifests(), ControlMetrics.manifests(machine), AssessorManifests.all())
                        .flatMap(List::stream)
                        .toList())
                .readyUnless(() -> HealthProbe.problem(machine.folder(), "http://127.0.0.1:" + statusPort + "/readyz"));
    }
}
