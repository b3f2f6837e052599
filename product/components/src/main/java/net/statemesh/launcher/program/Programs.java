// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cluster.service.Service;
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
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.SupervisorConfig;

/** Every program that zones run. */
public final class Programs {
    /** Keeps the others running. */
    public static final Program SUPERVISOR = new SupervisorProgram();

    public static final Program DEV_BRIDGE = new DevBridgeProgram();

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
            DEV_BRIDGE);

    /** What only pods, units or people start. */
    private static final List<Program> ELSEWHERE = List.of(
            new ControllersProgram(),
            new ConsoleProgram(),
            new AttesterProgram(),
            new MemberProgram(),
            new MeshProgram(),
            new EnrollmentProgram(),
            new NodeProgram(),
            new NodeShutdownProgram(),
            new EdgeProgram(),
            new ShieldProgram(),
            new EgressProgram(),
            new NetworkProgram(),
            new ClusterDnsProgram(),
            new HostSupervisorProgram(),
            new MaintenanceProgram());

    private static final Catalog CATALOG =
            new Catalog(Stream.concat(onThisMachine(), ELSEWHERE.stream()).toList());

    /** The services that had their own process until release 5662684c. */
    private static final Map<String, SharedProcess> MERGED = Map.of(
            "mesh",
            SharedProcess.MACHINE,
            "node-service",
            SharedProcess.MACHINE,
            "network",
            SharedProcess.MACHINE,
            "tower",
            SharedProcess.MACHINE,
            "zone-maintenance",
            SharedProcess.MACHINE,
            "region",
            SharedProcess.MACHINE,
            "zone-master",
            SharedProcess.CONTROL,
            "enrollment",
            SharedProcess.CONTROL,
            "cluster-dns",
            SharedProcess.CONTROL);

    private static final String NODE = "node-\\d+";

    private Programs() {}

    /** The processes that the supervisor keeps running, in the order in which they start. */
    public static List<Component> components(Site site) {
        return List.copyOf(CATALOG.inLocalZone(site));
    }

    /** Returns the control plane of this machine. */
    public static ControlPlane controlPlane(ControlProgress progress) {
        return new ControlPlane(Host.services(), Programs::controlStages, progress, Clock.systemUTC());
    }

    /** Returns the components of a control machine in stages. A stage starts when the previous one is ready. */
    public static List<List<ControlComponent>> controlStages(ControlMachine machine) {
        return CATALOG.controlStages(machine);
    }

    /** Writes the files of an enrolled node's components, and returns their services. */
    public static List<Service> configure(Placement.EnrolledNode node, boolean hasMesh) throws IOException {
        return CATALOG.configure(node, definition -> hasMesh || definition.startsWithMesh);
    }

    /** Writes the files of an edge machine's components that start with the mesh, or after it, and returns their services. */
    public static List<Service> configureEdge(EdgeMachine machine, boolean startsWithMesh) throws IOException {
        return CATALOG.configureEdge(machine, startsWithMesh);
    }

    /** Moves a service that an earlier release has installed into the process that it now shares. */
    public static Service upgraded(Service installed) {
        SharedProcess process = MERGED.get(installed.name());
        return process == null ? installed : process.adopt(installed);
    }

    /** Returns the API objects that the components of a local zone need. */
    static List<HasMetadata> manifests(Site site) {
        return CATALOG.inLocalZone(site).stream()
                .flatMap(component -> component.definition().manifests.get().stream())
                .toList();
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
        return CATALOG.supervised(site, launch);
    }

    /** Returns the name of the process that the components of a virtual node share. */
    public static String sharedProcessOn(String node) {
        return SharedProcess.MACHINE.role() + "-" + node;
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
        return onThisMachine().anyMatch(program -> word.matches(named(program, NODE, "\\d+")))
                || word.matches(sharedProcessOn(NODE));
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
        return CATALOG.pods(zone, image);
    }

    /** Whether {@code run WORD} names a process of the product. */
    public static boolean isRole(String word) {
        return roles().containsKey(word);
    }

    /** The processes that {@code run NAME} starts, by name. */
    public static Map<String, Role> roles() {
        return CATALOG.roles();
    }

    /** Becomes the process that {@code run WORDS} names; returns when it was asked to end. */
    public static void run(List<String> words) throws Exception {
        Callable<?> role = CATALOG.prepare(words);
        LibraryDefaults.apply();
        RoleLog.configure();
        role.call();
    }

    private static Stream<Program> onThisMachine() {
        return Stream.concat(Stream.of(SUPERVISOR), SUPERVISED.stream());
    }
}
