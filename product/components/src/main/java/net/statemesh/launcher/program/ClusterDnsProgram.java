// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.NetworkOptions;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.node.dns.DnsServer;
import net.statemesh.node.service.ClusterDns;
import net.statemesh.node.service.NetworkRoles;

/** The DNS server on each control machine, which pods use while the server on their own node is unavailable. */
public final class ClusterDnsProgram implements Program {
    private static final String NAME = "cluster-dns";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<String> loggers() {
        return List.of("net.statemesh.node.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--zone", "--range", "--address", "--kubeconfig", "--state"),
                Set.of(),
                "--zone NAME --range CIDR --address IP --kubeconfig FILE --state DIR",
                ClusterDnsProgram::run));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.OnControlMachine(ControlMachine machine))) {
            return List.of();
        }
        return List.of(ProcessDefinition.of(
                        NAME,
                        () -> Host.product(
                                        NAME,
                                        "StateMesh cluster DNS",
                                        NAME,
                                        "--zone",
                                        machine.settings().name(),
                                        "--range",
                                        machine.record().range(),
                                        "--address",
                                        machine.meshAddress(),
                                        "--kubeconfig",
                                        machine.kubeconfig(NAME).toString(),
                                        "--state",
                                        machine.home(NAME).toString())
                                .confinedTo(machine.home(NAME)))
                .sharing(SharedProcess.CONTROL)
                .identities(
                        List.of(ZoneIdentity.client(NAME, new Subject(NetworkRoles.DNS_GROUP, NetworkRoles.DNS_GROUP))))
                // These include the permissions of the nodes' network services.
                .manifests(NetworkRoles::all)
                .readyWhenListening(machine.meshAddress(), DnsServer.PORT));
    }

    private static void run(RoleOptions options) throws InterruptedException {
        try (RoleLife life = new RoleLife();
                ClusterDns _ = new ClusterDns(
                        options.required("--zone"),
                        ZoneAddresses.parse("--range", options.required("--range")),
                        NetworkOptions.range(options, "--address"),
                        options.file("--state"),
                        () -> KubeconfigAccess.of(options))) {
            life.untilSignalled();
        }
    }
}
