// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.folder.ZoneFolders;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.LibraryDefaults;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLog;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.zone.install.ZonePods;

/** Every program that zones run. */
public final class Programs {
    /** Keeps the others running. */
    public static final Program SUPERVISOR = new SupervisorProgram();

    /** What it keeps running, in the order in which a zone starts; it stops in the opposite order. */
    public static final List<Program> SUPERVISED = List.of(
            new MasterProgram(),
            new RegistryProgram(),
            new VolumesProgram(),
            new StorageProgram(),
            new ContainerdProgram(),
            new AgentProgram(),
            new IngressProgram(),
            new PrometheusProgram(),
            new RegionProgram(),
            new ValidatorProgram(),
            new TowerProgram(),
            new PostgresProgram(),
            new BillingProgram(),
            new DevBridgeProgram());

    /** What only pods, units or people start. */
    private static final List<Program> ELSEWHERE = List.of(
            new ControllersProgram(),
            new ConsoleProgram(),
            new AttesterProgram(),
            new MemberProgram(),
            new StoragePodProgram(),
            new VolumesPodProgram(),
            new StorageHostProgram(),
            new ControlStorageProgram(),
            new MeshProgram(),
            new EnrollmentProgram(),
            new NodeProgram(),
            new NetworkProgram(),
            new ClusterDnsProgram(),
            new HostSupervisorProgram(),
            new ControlMasterProgram(),
            new MaintenanceProgram());

    private static final String NODE = "node-\\d+";

    private Programs() {}

    /** The processes that the supervisor keeps running, in the order in which they start. */
    public static List<Component> components(Site site) {
        return SUPERVISED.stream()
                .flatMap(program -> program.components(site).stream())
                .toList();
    }

    /** Returns the control plane of this machine. */
    public static ControlPlane controlPlane(ControlProgress progress) {
        return new ControlPlane(Host.services(), Programs::controlStages, progress, Clock.systemUTC());
    }

    /** The mesh starts first, because other components listen on its address. */
    public static List<List<ControlComponent>> controlStages(ControlMachine machine) {
        List<ControlComponent> mesh = new ArrayList<>();
        List<ControlComponent> others = new ArrayList<>(ControlChain.on(machine));
        all().forEach(program ->
                (program instanceof MeshProgram ? mesh : others).addAll(program.onControlMachine(machine)));
        return List.of(mesh, others);
    }

    /** What the zone's own authority has to sign for them. */
    public static List<ZoneIdentity> identities(Site site) {
        return components(site).stream()
                .flatMap(component -> component.identities().stream())
                .toList();
    }

    /** Writes what each of them reads. */
    public static void writeFiles(Site site) throws IOException {
        ZoneFolders.ensure(site.folder());
        for (Component component : components(site)) {
            component.writeFiles();
        }
        PrometheusFile.write(site);
    }

    /** Where processes answer {@code /metrics}, by their names. */
    static Map<String, URI> metrics(Site site) {
        Map<String, URI> all = new LinkedHashMap<>();
        onThisMachine().forEach(program -> all.putAll(program.metrics(site)));
        all.keySet().removeIf(site.folder()::isAsleep);
        return all;
    }

    /** What the supervisor is to keep running. */
    public static SupervisorConfig supervised(Site site, Launch launch) throws IOException {
        List<ComponentSpec> specs = new ArrayList<>();
        for (Component component : components(site)) {
            specs.add(component.spec(launch));
        }
        return new SupervisorConfig(site.folder().root().toString(), specs);
    }

    /** Names of the processes that a node of this machine consists of. */
    public static List<String> onNode(String node) {
        return SUPERVISED.stream()
                .filter(Program::isOnNodes)
                .map(program -> onNode(program, node))
                .toList();
    }

    static String onNode(Program program, String node) {
        return program.name() + "-" + node;
    }

    /** Whether a word names a process of a zone on this machine. */
    public static boolean isComponent(String word) {
        return onThisMachine().anyMatch(program -> word.matches(named(program, NODE, "\\d+")));
    }

    /** Names of processes as people may type them: {@code master}, {@code agent-NODE}. */
    public static List<String> names() {
        return onThisMachine().map(program -> named(program, "NODE", "N")).toList();
    }

    private static String named(Program program, String node, String number) {
        return program.isOnNodes()
                ? onNode(program, node)
                : program.isNumbered() ? program.name() + "-" + number : program.name();
    }

    /** What a zone's programs need in somebody's Kubernetes, in the order in which it is applied; {@code image} as nodes pull it. */
    public static List<HasMetadata> pods(ZoneSettings zone, String image) {
        List<HasMetadata> pods = new ArrayList<>(List.of(ZonePods.priority()));
        all().forEach(program -> pods.addAll(program.pods(zone, image)));
        return List.copyOf(pods);
    }

    /** Whether {@code run WORD} names a process of the product. */
    public static boolean isRole(String word) {
        return all().anyMatch(
                        program -> program.name().equals(word) && program.role().isPresent());
    }

    /** The processes that {@code run NAME} starts, by name. */
    public static Map<String, Role> roles() {
        Map<String, Role> roles = new LinkedHashMap<>();
        all().forEach(program -> program.role().ifPresent(role -> roles.putIfAbsent(program.name(), role)));
        return roles;
    }

    /** Becomes the process that {@code run WORDS} names; returns when it was asked to end. */
    public static void run(List<String> words) throws Exception {
        Optional<Role> role = words.isEmpty()
                ? Optional.empty()
                : all().filter(program -> program.name().equals(words.getFirst()))
                        .findFirst()
                        .flatMap(Program::role);
        Optional<RoleOptions> options = role.flatMap(found -> found.options(words.subList(1, words.size())));
        if (role.isEmpty() || options.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "'run " + String.join(" ", words) + "' is not accepted.",
                    all().flatMap(program -> program.role().stream()
                                    .map(known -> "accepted: run " + program.name() + " " + known.usage()))
                            .toList(),
                    List.of());
        }
        LibraryDefaults.apply();
        RoleLog.configure();
        role.get().body().run(options.get());
    }

    private static Stream<Program> onThisMachine() {
        return Stream.concat(Stream.of(SUPERVISOR), SUPERVISED.stream());
    }

    private static Stream<Program> all() {
        return Stream.concat(onThisMachine(), ELSEWHERE.stream());
    }
}
