// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.cluster.service.Priority;
import net.statemesh.daemon.Metrics;
import net.statemesh.identity.Subject;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.node.state.PodPaths;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.cluster.ControlMembership;
import net.statemesh.zone.install.VolumeManifests;

/** The storage service. On a node it starts only when volumes need it, and on a control machine it stores only the catalog. */
public final class StorageProgram implements Program {
    static final String CONTROL_NAME = "zone-storage";
    private static final String NAME = "storage";
    private static final String NODE_ROLE = "storage-host";
    /** Until its folder exists, the service is only this shell. */
    private static final String AWAIT_FOLDER =
            "[ -d \"$0\" ] || echo 'The storage service starts when this node is needed for a volume.'; until [ -d \"$0\" ]; do sleep 1; done; exec \"$@\"";

    private static final Duration FLUSHING = Duration.ofMinutes(1);
    /** Responds with 503 and one line per problem while a volume of the node is not in sync. */
    static final String SYNCED = "/synced";

    static final long RESERVED_BYTES = 1L << 30;

    private static String address(NodeRecord node) {
        return StoragePlaces.at(node.address(), StoragePlaces.SERVICE_PORT);
    }

    /** The first three nodes, or five where the zone has them. */
    static List<Voter> voters(Site site) {
        List<NodeRecord> nodes = site.zone().nodes();
        return nodes.stream()
                .limit(nodes.size() < 5 ? 3 : 5)
                .map(node -> new Voter(
                        node.name(), address(node), StoragePlaces.at(node.address(), StoragePlaces.RAFT_PORT)))
                .toList();
    }

    static Credentials credentials(ZoneFolder folder, String identity) {
        return new Credentials(folder.certificate(identity), folder.key(identity), folder.certificate(ZonePki.ZONE_CA));
    }

    static String status(NodeRecord node) {
        return StoragePlaces.at(node.address(), StoragePlaces.STATUS_PORT);
    }

    /** What keeps the services of these nodes from their work, in their own words. */
    public static List<String> troubles(Site site, List<String> reachable) {
        return site.zone().nodes().stream()
                .filter(node -> reachable.contains(node.name()))
                .flatMap(node -> ReadyPage.complaint(status(node)).stream())
                .distinct()
                .map(text -> NAME + ": " + text)
                .toList();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isOnNodes() {
        return true;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return switch (place) {
            case Placement.LocalNode node -> List.of(onLocalNode(node));
            case Placement.EnrolledNode node -> List.of(onEnrolledNode(node));
            case Placement.OnControlMachine control -> List.of(onMachine(control.machine()));
            case Placement.LocalZone _ -> List.of();
        };
    }

    /** Containers have ended; what they wrote without a sync is still in the kernel. */
    @Override
    public void beforeEnd(Site site, Duration longest) {
        for (String node : site.zone().nodeNames()) {
            Path claimed = new PodPaths(AgentProgram.state(site.folder(), node)).claimed();
            if (Files.isDirectory(claimed)) {
                Command.attempt(
                        List.of(
                                "nsenter",
                                "--mount=" + site.folder().mountNamespace(node),
                                "sh",
                                "-c",
                                "sync --file-system \"$0\"/*/staged",
                                claimed.toString()),
                        FLUSHING);
            }
        }
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(StorageAssembly::inLocalZone));
    }

    @Override
    public Map<String, Role> roles() {
        return Map.of(
                NAME,
                role().orElseThrow(),
                CONTROL_NAME,
                new Role(Set.of("--data"), Set.of(), "--data DIR", StorageAssembly::onControlMachine),
                NODE_ROLE,
                new Role(
                        Set.of("--node", "--address", "--kubeconfig", "--kubelet-folder", "--data"),
                        Set.of("--shared-kernel"),
                        "--node NAME --address IP --kubeconfig FILE --kubelet-folder DIR --data DIR [--shared-kernel true]",
                        StorageAssembly::onEnrolledNode),
                "storage-pod",
                new Role(
                        Set.of("--node", "--address", "--kubelet-folder"),
                        Set.of(),
                        "--node NAME --address IP --kubelet-folder DIR",
                        StorageAssembly::inPod));
    }

    private static ProcessDefinition onLocalNode(Placement.LocalNode place) {
        Site site = place.site();
        NodeRecord node = place.node();
        String name = place.nameOf(NAME);
        Path file = place.home().resolve("storage.json");
        return ProcessDefinition.ofConfig(name, "storage service", NAME, file, () -> {
                    PrivateFile.write(site.folder().forVolumes(name), "");
                    PrivateFile.write(
                            file,
                            Json.bytes(new StorageConfig(
                                    node.name(),
                                    address(node),
                                    status(node),
                                    place.home().resolve(NAME),
                                    RESERVED_BYTES,
                                    Path.of(StoragePlaces.RUN_FOLDER),
                                    PodPaths.PLUGINS,
                                    credentials(site.folder(), name),
                                    voters(site),
                                    VolumesProgram.address(site))));
                })
                .identities(List.of(
                        ZoneIdentity.peer(name, new Subject(Credentials.commonName(node.name())), node.address())))
                .metricsAt("http://" + status(node) + Metrics.PATH)
                .readyUnless(() -> awaitsRenewal(site, name).or(() -> ReadyPage.unlessListening(status(node))));
    }

    private static Optional<String> awaitsRenewal(Site site, String name) {
        try {
            return new StorageRenewal(site, Clock.systemUTC()).isOutdated(name)
                    ? Optional.of("it restarts with its renewed certificate once all volumes are in sync")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of("its certificate cannot be read: " + e.getMessage());
        }
    }

    /** On a shared kernel, the node's block devices must end with its processes. */
    private static ProcessDefinition onEnrolledNode(Placement.EnrolledNode node) {
        NodePaths paths = node.paths();
        NodeAssignment grant = node.state().grant();
        return ProcessDefinition.ofRole(
                        NAME,
                        "storage service",
                        NODE_ROLE,
                        "--node",
                        grant.name(),
                        "--address",
                        grant.address(),
                        "--kubeconfig",
                        paths.node().kubeconfig(),
                        "--kubelet-folder",
                        paths.kubelet(),
                        "--data",
                        paths.storage(),
                        "--shared-kernel",
                        node.sharesKernel())
                .asService(service -> service.wrappedIn(
                                "sh", "-c", AWAIT_FOLDER, paths.storage().toString())
                        .withPriority(Priority.STORAGE)
                        .stoppingBefore(SharedProcess.MACHINE.role())
                        .withUnitSettings("KillMode=process"));
    }

    private static ProcessDefinition onMachine(ControlMachine machine) {
        return ProcessDefinition.ofRole(
                        CONTROL_NAME,
                        "StateMesh zone: volume catalog and controller",
                        CONTROL_NAME,
                        "--data",
                        machine.folder().root())
                .asService(service -> service.confinedTo(machine.home(CONTROL_NAME)))
                .identities(List.of(ZoneIdentity.client(CONTROL_NAME, ControlMembership.identity(machine.name()))))
                .ports(
                        Port.tcp(StoragePlaces.SERVICE_PORT),
                        Port.tcp(StoragePlaces.RAFT_PORT),
                        Port.tcp(StoragePlaces.STATUS_PORT),
                        Port.tcp(StoragePlaces.CONTROLLER_PORT))
                .manifests(() -> VolumeManifests.onControlMachines(ControlMembers.CONFIG_MAP))
                .beforeStart(administrator -> {
                    // Zone backups do not contain the catalog, so a restored zone starts a new one.
                    if (Files.notExists(machine.home(CONTROL_NAME).resolve(StorageAssembly.VOTER_FOLDER))
                            && ControlMembers.read(administrator).stream()
                                    .allMatch(member -> member.name().equals(machine.name()))) {
                        ControlMembership.declareCatalogLost(administrator);
                    }
                })
                .readyWhenListening(machine.meshAddress(), StoragePlaces.STATUS_PORT);
    }
}
