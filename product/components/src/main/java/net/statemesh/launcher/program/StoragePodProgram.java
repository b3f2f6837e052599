// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.identity.PodAccount;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.volumes.cluster.Enrolment;

/** The storage service as a pod of somebody's Kubernetes. */
final class StoragePodProgram implements Program {
    @Override
    public String name() {
        return "storage-pod";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--node", "--address", "--kubelet-folder"),
                Set.of(),
                "--node NAME --address IP --kubelet-folder DIR",
                StoragePodProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        String node = options.required("--node");
        String address = options.required("--address");
        Config access = PodAccount.access();
        try (RoleLife life = new RoleLife();
                Enrolment enrolment = new Enrolment(
                        () -> new KubernetesClientBuilder().withConfig(access).build(),
                        Path.of(StoragePlaces.DATA_FOLDER),
                        node,
                        InetAddress.ofLiteral(address),
                        Clock.systemUTC())) {
            EnrolledStorage.onNode(options, NodeMachine.aroundContainer()).serve(enrolment, life);
        }
    }
}
