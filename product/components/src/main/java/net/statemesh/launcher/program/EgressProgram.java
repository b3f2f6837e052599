// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.Subject;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.NetworkOptions;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.egress.EgressGateway;
import net.statemesh.node.service.Preconditions;
import net.statemesh.node.state.PrivateFiles;
import net.statemesh.node.trace.ConnectionLog;

/** The egress gateway of a control or edge machine. It is idle until the administrator enables it. */
final class EgressProgram implements Program {
    static final String NAME = "egress";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<String> loggers() {
        return List.of("net.statemesh.node.egress.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--range", "--address", "--kubeconfig", "--state"),
                Set.of(),
                "--range CIDR --address IP --kubeconfig FILE --state DIR",
                EgressProgram::run));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.OnControlMachine(ControlMachine machine))) {
            return List.of();
        }
        Path kubeconfig = machine.folder().pki().resolve(NAME + ".kubeconfig");
        return List.of(definition(
                        machine.record().range(),
                        machine.meshAddress(),
                        kubeconfig,
                        machine.folder().root().resolve(NAME))
                .configuredBy(kubeconfig, () -> machine.kubeconfig(NAME))
                .identities(
                        List.of(ZoneIdentity.client(NAME, new Subject("statemesh:egress", SystemNames.INGRESS_GROUP))))
                .manifests(EgressGateway::roles));
    }

    @Override
    public List<ProcessDefinition> onEdgeMachine(EdgeMachine machine) {
        NodeFolder node = machine.paths().node();
        return List.of(definition(
                        machine.state().zone().range(),
                        machine.state().grant().address(),
                        node.kubeconfig(),
                        machine.home(NAME))
                .alsoReading(node.clientCertificate()));
    }

    private static ProcessDefinition definition(String range, String address, Path kubeconfig, Path state) {
        return ProcessDefinition.ofRole(
                        NAME,
                        "StateMesh egress gateway",
                        NAME,
                        "--range",
                        range,
                        "--address",
                        address,
                        "--kubeconfig",
                        kubeconfig,
                        "--state",
                        state)
                .sharing(SharedProcess.MACHINE);
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        Path state = PrivateFiles.directory(options.file("--state"));
        ZoneAddresses zone = ZoneAddresses.parse("--range", options.required("--range"));
        Ipv4Range address = NetworkOptions.range(options, "--address");
        Preconditions.awaitMeshAddress(address);
        try (RoleLife life = new RoleLife();
                KubernetesClient client = KubeconfigAccess.client(options);
                ConnectionLog log = ConnectionLog.start(
                        state.resolve(ConnectionLog.FOLDER),
                        zone.range(),
                        address,
                        zone.control(),
                        () -> KubeconfigAccess.of(options));
                EgressGateway gateway = new EgressGateway(zone, address, client, log::assign);
                Daemon _ = Meters.inGateway(client, gateway)) {
            life.untilSignalled();
        }
    }
}
