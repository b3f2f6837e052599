// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.machine.Parts;
import net.statemesh.node.health.MemberLoop;
import net.statemesh.node.kube.KubernetesApi;
import net.statemesh.node.kube.NodeApi;

/** Takes part in the health protocol for a node that another kubelet runs; the own agent does that itself. Masters make its pods. */
final class MemberProgram implements Program {
    @Override
    public String name() {
        return "member";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--node", "--listen", "--state"),
                Set.of("--kubeconfig", "--status"),
                "--node NAME --listen HOST:PORT --state DIR [--kubeconfig FILE] [--status HOST:PORT]",
                MemberProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        String node = options.required("--node");
        InetSocketAddress status = options.address("--status");
        try (RoleLife life = new RoleLife();
                Parts _ = RolePages.serve(status, Map.of());
                MemberLoop member = new MemberLoop(
                        node,
                        Objects.requireNonNull(options.address("--listen")),
                        options.file("--state"),
                        Clock.systemUTC().millis());
                NodeApi api = KubernetesApi.open(node, KubeconfigAccess.of(options))) {
            api.followHealth(member::follow);
            life.untilSignalled();
        }
    }
}
