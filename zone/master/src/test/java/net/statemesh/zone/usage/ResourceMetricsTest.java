// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class ResourceMetricsTest {
    private static final String SUMMARY = """
            {"pods": [{"podRef": {"uid": "7"}, "containers": [{"name": "web", "cpu": {"usageNanoCores": 5}, "memory": {"workingSetBytes": 2048}}]}]}
            """;

    @Test
    void allPodsComeFromTheCacheAndCostOneRequestToTheirNode() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            try (exchange) {
                requests.incrementAndGet();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(SUMMARY.getBytes(StandardCharsets.UTF_8));
            }
        });
        node.start();
        int port = node.getAddress().getPort();
        List<Pod> pods =
                IntStream.range(0, 100).mapToObj(ResourceMetricsTest::pod).toList();
        Config noApi = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + port)
                .build();
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(noApi).build();
                NodeReader reader = new NodeReader(
                        SSLContext.getDefault(), address -> URI.create("http://" + address + ":" + port))) {
            ResourceMetrics metrics =
                    new ResourceMetrics(client, reader, reader, Clock.systemUTC(), () -> Optional.of(pods));

            assertThat(metrics.pods(null, new ListOptions()))
                    .map(pod -> client.getKubernetesSerialization().convertValue(pod, PodMetrics.class))
                    .singleElement()
                    .satisfies(pod -> assertThat(pod.getContainers().getFirst().getUsage())
                            .containsEntry("memory", new Quantity("2Ki")));
            assertThat(requests).hasValue(1);
        } finally {
            node.stop(0);
        }
    }

    private static Pod pod(int number) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("pod-" + number)
                .withUid(Integer.toString(number))
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .endContainer()
                .endSpec()
                .withNewStatus()
                .withPhase("Running")
                .withHostIP("127.0.0.1")
                .endStatus()
                .build();
    }
}
