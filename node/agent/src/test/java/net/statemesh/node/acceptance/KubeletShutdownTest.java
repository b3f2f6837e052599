// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.node.Agent;
import net.statemesh.node.AgentAccess;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.kube.KubernetesApi;
import net.statemesh.node.pod.KubeletShutdown;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses a real containerd and a node's permissions. The agent starts the pods in place of a kubelet. */
@Tag("acceptance")
class KubeletShutdownTest {
    private static final String SCRIPT =
            "trap 'test -e /dev/shm/hook; exit $?' TERM; touch /dev/shm/ready; while true; do sleep 0.2; done";

    @Test
    void podsAreWithdrawnHooksRunAndInterruptedJobsFail() throws Exception {
        try (RealNode node = RealNode.start();
                ApiServer server = server(node.pki());
                KubernetesClient admin = new KubernetesClientBuilder()
                        .withConfig(access(node, server, "admin"))
                        .build();
                KubernetesClient own = new KubernetesClientBuilder()
                        .withConfig(access(node, server, "node"))
                        .build();
                CriChannel channel = CriChannel.open(node.socket())) {
            Pod web = admin.resource(pod(node, "web", "Always")).create();
            Pod job = admin.resource(pod(node, "job", "Never")).create();
            try (Agent _ = AgentAccess.start(
                    node.config(), KubernetesApi.open(node.namespace(), access(node, server, "node")))) {
                await().atMost(Duration.ofMinutes(2))
                        .pollInterval(Duration.ofMillis(500))
                        .until(() -> StatusConditions.isReady(
                                        admin.resource(web).get())
                                && StatusConditions.isReady(admin.resource(job).get()));
            }

            new KubeletShutdown(own, node.namespace()).run(node.socket());

            assertThat(NodeLife.of(admin.nodes().withName(node.namespace()).get()))
                    .isEqualTo(NodeLife.NOT_READY);
            assertThat(StatusConditions.isReady(admin.resource(web).get())).isFalse();
            assertThat(admin.resource(web).get().getStatus().getPhase()).isEqualTo("Running");
            assertThat(admin.resource(job).get().getStatus().getPhase()).isEqualTo("Failed");
            assertThat(new CriRuntime(channel)
                            .observe(web.getMetadata().getUid())
                            .containers())
                    .singleElement()
                    .matches(container -> container.exited() && container.exitCode() == 0);
        }
    }

    private static Pod pod(RealNode node, String name, String restartPolicy) {
        return new PodBuilder(Pods.running(name, SCRIPT))
                .editSpec()
                .withNodeName(node.namespace())
                .withAutomountServiceAccountToken(false)
                .withRestartPolicy(restartPolicy)
                .withTerminationGracePeriodSeconds(30L)
                .editFirstContainer()
                .withNewReadinessProbe()
                .withPeriodSeconds(1)
                .withTimeoutSeconds(30)
                .withNewExec()
                .withCommand("sh", "-c", "test -e /dev/shm/ready")
                .endExec()
                .endReadinessProbe()
                .withNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand("sh", "-c", "touch /dev/shm/hook")
                .endExec()
                .endPreStop()
                .endLifecycle()
                .endContainer()
                .endSpec()
                .build();
    }

    private static ApiServer server(Path pki) throws IOException {
        return ApiServer.start(new ApiServerConfig(
                pki.resolveSibling("api"),
                List.of("127.0.0.1:0"),
                pki.resolve("server.crt"),
                pki.resolve("server.key"),
                pki.resolve("ca.crt"),
                pki.resolve("api-server.crt"),
                pki.resolve("api-server.key"),
                pki.resolve("ca.crt"),
                new NodeLabels(Labels.GIVEN_TO_NODES, Labels.SAID_ONCE_BY_NODES)));
    }

    private static Config access(RealNode node, ApiServer server, String identity) {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + server.port())
                .withCaCertFile(node.pki() + "/ca.crt")
                .withClientCertFile(node.pki() + "/" + identity + ".crt")
                .withClientKeyFile(node.pki() + "/" + identity + ".key")
                .withClientKeyAlgo("EC")
                .build();
    }
}
