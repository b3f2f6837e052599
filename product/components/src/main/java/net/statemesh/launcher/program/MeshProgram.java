// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.MeshGrants;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.mesh.ControlMesh;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.GrantSource;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.MeshConfig;
import net.statemesh.mesh.state.MeshFolder;

/** The mesh process of every machine in a zone. On a control machine it also publishes the grants. */
public final class MeshProgram implements Program {
    @Override
    public String name() {
        return MeshService.NAME;
    }

    @Override
    public List<String> loggers() {
        return List.of("net.statemesh.mesh.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--data"),
                Set.of("--kubeconfig", "--signing-key"),
                "--data DIR [--kubeconfig FILE --signing-key FILE]",
                MeshProgram::run));
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return List.of(new ControlMesh(machine));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return place instanceof Placement.EnrolledNode node ? enrolled(node.paths(), node.state()) : List.of();
    }

    @Override
    public List<ProcessDefinition> onEdgeMachine(EdgeMachine machine) {
        return enrolled(machine.paths(), machine.state());
    }

    private List<ProcessDefinition> enrolled(NodePaths paths, NodeFolder.State state) {
        ZoneProfile zone = state.zone();
        NodeAssignment grant = state.grant();
        MeshFolder folder = new MeshFolder(paths.mesh());
        return List.of(ProcessDefinition.of(name(), () -> {
                    folder.configure(new MeshConfig(
                            grant.name(),
                            Ipv4Range.of(grant.address()),
                            zone.addresses().machines(),
                            zone.addresses().range(),
                            new ZoneKey(zone.meshKey()),
                            zone.controlMachines().stream()
                                    .map(control -> new Endpoint(control.address(), Mesh.DEFAULT_PORT))
                                    .toList(),
                            Mesh.DEFAULT_PORT));
                    return MeshService.of(folder);
                })
                .startingWithMesh());
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        try (RoleLife life = new RoleLife();
                Parts parts = new Parts()) {
            parts.keep(Mesh.start(new MeshFolder(options.file("--data")), grants(options, parts)));
            life.untilSignalled();
        }
    }

    private static Optional<GrantSource> grants(RoleOptions options, Parts parts) {
        boolean control = options.text("--kubeconfig") != null;
        if (control != (options.text("--signing-key") != null)) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--kubeconfig and --signing-key must be given together.",
                    List.of(),
                    List.of("give both on a control machine, and neither on a node"));
        }
        if (!control) {
            return Optional.empty();
        }
        SigningKey key = ControlMesh.readSigningKey(options.file("--signing-key"));
        KubernetesClient client = parts.keep(KubeconfigAccess.client(options));
        return Optional.of(new MeshGrants(client, key));
    }
}
