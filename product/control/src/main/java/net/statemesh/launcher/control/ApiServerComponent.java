// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Hostnames;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.zone.install.UpstreamSettings;

/** The kube-apiserver of a control machine. */
record ApiServerComponent(ControlMachine machine) implements ControlComponent {
    private static final String USER = "statemesh:api-server";
    private static final String RBAC = "rbac.authorization.k8s.io";

    @Override
    public String name() {
        return KubernetesServers.API_SERVER;
    }

    @Override
    public List<ZoneIdentity> identities() {
        return List.of(
                new ZoneIdentity(
                        name(),
                        new Subject(USER),
                        Usage.CLIENT_AND_SERVER,
                        List.of(
                                "api." + Hostnames.suffix(machine.settings()),
                                "localhost",
                                "kubernetes",
                                "kubernetes.default",
                                "kubernetes.default.svc",
                                "kubernetes.default.svc.cluster.local"),
                        List.of(
                                "127.0.0.1",
                                machine.address(),
                                machine.meshAddress(),
                                machine.addresses().apiService().toString())),
                client(EtcdServer.CLIENT_IDENTITY),
                client(KubernetesServers.PROXY_IDENTITY));
    }

    private static ZoneIdentity client(String name) {
        return ZoneIdentity.client(name, new Subject(name));
    }

    @Override
    public List<Port> ports() {
        return List.of(Port.tcp(ControlMachine.API_PORT));
    }

    /** Logs and exec need this binding. */
    @Override
    public List<HasMetadata> manifests() {
        return List.of(new ClusterRoleBindingBuilder()
                .withNewMetadata()
                .withName("statemesh-api-server")
                .endMetadata()
                .withNewRoleRef(RBAC, "ClusterRole", "system:kubelet-api-admin")
                .addNewSubject(RBAC, "User", USER, null)
                .build());
    }

    @Override
    public Service configure() throws IOException {
        new Revocations(machine).ensure();
        return machine.kubernetes()
                .apiServer(
                        ControlMachine.API_PORT,
                        machine.meshAddress(),
                        machine.addresses().services(),
                        UpstreamSettings.API_SERVER_FLAGS);
    }

    @Override
    public Optional<String> missing() {
        return ControlComponent.unlessListening("127.0.0.1", ControlMachine.API_PORT)
                .or(() -> HealthProbe.problem(machine.folder(), ControlMachine.LOCAL_API + "/readyz"));
    }
}
