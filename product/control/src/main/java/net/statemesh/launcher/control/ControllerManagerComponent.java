// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.util.List;
import java.util.Optional;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.zone.install.UpstreamSettings;

/** The kube-controller-manager of a control machine. */
record ControllerManagerComponent(ControlMachine machine) implements ControlComponent {
    @Override
    public String name() {
        return KubernetesServers.CONTROLLER_MANAGER;
    }

    @Override
    public List<ZoneIdentity> identities() {
        return List.of(ZoneIdentity.peer(name(), new Subject("system:kube-controller-manager"), "127.0.0.1"));
    }

    @Override
    public List<Port> ports() {
        return List.of(Port.tcp(KubernetesServers.CONTROLLER_MANAGER_PORT));
    }

    @Override
    public Service configure() {
        return machine.kubernetes()
                .controllerManager(machine.kubeconfig(name()), UpstreamSettings.REPLACED_CONTROLLERS);
    }

    @Override
    public Optional<String> missing() {
        return HealthProbe.problem(
                machine.folder(), "https://127.0.0.1:" + KubernetesServers.CONTROLLER_MANAGER_PORT + "/healthz");
    }
}
