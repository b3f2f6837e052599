// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.cluster.service.Service;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Parts;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.volumes.VolumeController;
import net.statemesh.volumes.backup.S3Bucket;
import net.statemesh.volumes.cluster.ControlMembership;
import net.statemesh.volumes.cluster.ControllerLease;
import net.statemesh.volumes.cluster.Enrolment;
import net.statemesh.zone.install.VolumeManifests;

/** The storage service of a control machine. It votes on the catalog, stores no replicas, and runs the volume controller while it has the Lease. */
final class ControlStorageProgram implements Program {
    private static final String NAME = "zone-storage";
    private static final String VOTER_FOLDER = "voter";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(Set.of("--data"), Set.of(), "--data DIR", ControlStorageProgram::run));
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return List.of(new OnControlMachine(NAME, machine));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        ControlMachine machine = ControlMachine.read(new ZoneFolder(options.file("--data")));
        Path home = machine.home(NAME);
        String voter = Voter.onControlMachine(machine.name());
        AtomicFile.makeFolder(home.resolve(VOTER_FOLDER));
        try (RoleLife life = new RoleLife();
                KubernetesClient client = connect(machine);
                Parts controller = new Parts();
                Daemon _ = Daemon.start(
                        "controller",
                        Set.of(IOException.class, KubernetesClientException.class, ExecutionException.class),
                        () -> control(machine, client, controller));
                Enrolment enrolment = new Enrolment(
                        () -> connect(machine),
                        home.resolve(VOTER_FOLDER),
                        voter,
                        InetAddress.ofLiteral(machine.meshAddress()),
                        Clock.systemUTC())) {
            // The whole disk is reserved, so that no replica is placed here.
            new EnrolledStorage(
                            voter,
                            machine.meshAddress(),
                            Long.MAX_VALUE,
                            home.resolve("run"),
                            home.resolve("csi"),
                            NodeMachine.VIRTUAL)
                    .serve(enrolment, life);
        }
    }

    /** Runs the controller for one term of its Lease. The voter continues after that, because it does not need the API server. */
    private static Duration control(ControlMachine machine, KubernetesClient client, Parts term)
            throws IOException, InterruptedException, ExecutionException {
        String address = StoragePlaces.at(machine.meshAddress(), StoragePlaces.CONTROLLER_PORT);
        try (term) {
            ControllerLease lease = term.keep(new ControllerLease(client, address));
            ControlMembership membership = term.keep(new ControlMembership(
                    client,
                    address,
                    () -> ControlMembers.read(client).stream()
                            .collect(Collectors.toMap(ControlMember::name, ControlMember::meshAddress)),
                    machine.home(NAME),
                    Clock.systemUTC()));
            term.keep(new VolumeController(
                    address,
                    membership.credentials(),
                    membership,
                    client,
                    (url, access) -> new S3Bucket(url, access, false),
                    Clock.systemUTC()));
            lease.lost().get();
            return Duration.ZERO;
        }
    }

    private static KubernetesClient connect(ControlMachine machine) {
        return RoleClient.of(ControlMachine.LOCAL_API, machine.folder().pki(), NAME);
    }

    private record OnControlMachine(String name, ControlMachine machine) implements ControlComponent {
        @Override
        public List<ZoneIdentity> identities() {
            return List.of(new ZoneIdentity(
                    name, ControlMembership.identity(machine.name()), Usage.CLIENT, List.of(), List.of()));
        }

        @Override
        public List<Port> ports() {
            return Stream.of(
                            StoragePlaces.SERVICE_PORT,
                            StoragePlaces.RAFT_PORT,
                            StoragePlaces.STATUS_PORT,
                            StoragePlaces.CONTROLLER_PORT)
                    .map(Port::tcp)
                    .toList();
        }

        @Override
        public List<HasMetadata> manifests() {
            return VolumeManifests.onControlMachines(ControlMembers.CONFIG_MAP);
        }

        @Override
        public Service configure() throws IOException {
            return Host.product(
                            name,
                            "StateMesh zone: volume catalog and controller",
                            NAME,
                            "--data",
                            machine.folder().root().toString())
                    .confinedTo(machine.home(name));
        }

        /** Zone backups do not contain the catalog, so a restored zone starts a new one. */
        @Override
        public void beforeStart(KubernetesClient administrator) {
            if (Files.notExists(machine.home(name).resolve(VOTER_FOLDER))
                    && ControlMembers.read(administrator).stream()
                            .allMatch(member -> member.name().equals(machine.name()))) {
                ControlMembership.declareCatalogLost(administrator);
            }
        }

        @Override
        public Optional<String> missing() {
            return ControlComponent.unlessListening(machine.meshAddress(), StoragePlaces.STATUS_PORT);
        }
    }
}
