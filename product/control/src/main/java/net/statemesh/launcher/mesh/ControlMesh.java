// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.mesh;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.KeyRotation;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.state.MeshConfig;
import net.statemesh.mesh.state.MeshErrors;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.mesh.status.MeshControl;
import net.statemesh.mesh.status.MeshStatus;

/** The mesh on a control machine. The first one generates the zone's signing key, and the others receive it when they join. */
public record ControlMesh(ControlMachine machine) implements ControlComponent {
    public static SigningKey readSigningKey(Path file) {
        try {
            return SigningKey.parse(Files.readString(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new StateMeshException(
                    MeshErrors.BAD_FILE,
                    file + " cannot be read as the mesh's signing key.",
                    List.of(e.toString()),
                    List.of("copy the file from another control machine, or restore the zone from a backup"),
                    e);
        }
    }

    @Override
    public String name() {
        return MeshService.NAME;
    }

    @Override
    public Service configure() throws IOException {
        Path keyFile = machine.sharedSecrets().resolve("mesh.key");
        // Members pin the key, so a lost one is never replaced.
        if (!Files.exists(keyFile) && machine.number() == 1 && !Files.exists(folder().configFile())) {
            AtomicFile.write(
                    keyFile, SigningKey.generate().encoded().getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
        }
        ZoneAddresses addresses =
                ZoneAddresses.parse("--range", machine.record().range());
        folder().ensureKey();
        if (KeyRotation.unfinishedIn(machine.folder()).isPresent() && Files.exists(folder().configFile())) {
            folder().replaceZoneKey(readSigningKey(keyFile).zoneKey());
        }
        folder().configure(new MeshConfig(
                machine.name(),
                Ipv4Range.of(machine.meshAddress()),
                addresses.machines(),
                addresses.range(),
                readSigningKey(keyFile).zoneKey(),
                List.of(),
                Mesh.DEFAULT_PORT));
        return MeshService.of(
                folder(), "--kubeconfig", machine.kubeconfig(name()).toString(), "--signing-key", keyFile.toString());
    }

    @Override
    public Optional<String> missing() {
        try {
            MeshStatus status = new MeshControl(folder()).status();
            return status.connected() ? Optional.empty() : Optional.of(String.join(" ", status.problems()));
        } catch (StateMeshException e) {
            return Optional.of("it does not respond yet");
        }
    }

    @Override
    public List<ZoneIdentity> identities() {
        Subject subject = new Subject(GrantRoles.MESH_GROUP, GrantRoles.MESH_GROUP);
        return List.of(new ZoneIdentity(name(), subject, Usage.CLIENT, List.of(), List.of()));
    }

    @Override
    public List<Port> ports() {
        return Stream.concat(
                        Stream.of(Port.tcp(Mesh.DEFAULT_PORT)),
                        IntStream.range(0, Link.SLOTS).mapToObj(slot -> Port.udp(Mesh.DEFAULT_PORT + slot)))
                .toList();
    }

    @Override
    public List<RequiredPackage> packages() {
        return MeshService.packages();
    }

    @Override
    public void beforeStart(KubernetesClient administrator) throws IOException {
        new GrantStore(administrator)
                .putControl(new Grant(
                        UUID.randomUUID().toString(),
                        machine.name(),
                        "",
                        folder().ensureKey(),
                        Ipv4Range.of(machine.meshAddress()),
                        null,
                        MemberRole.CONTROL,
                        new Endpoint(machine.address(), Mesh.DEFAULT_PORT),
                        RegionRecord.in(machine.folder()).isPresent()));
    }

    @Override
    public List<Path> backedUp() {
        return List.of(folder().keyFile());
    }

    @Override
    public void forget(KubernetesClient administrator, String machineName) {
        new GrantStore(administrator).removeControl(machineName);
    }

    private MeshFolder folder() {
        return new MeshFolder(machine.home(name()));
    }
}
