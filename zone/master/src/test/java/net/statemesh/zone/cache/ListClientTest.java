// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.api.Informers;
import org.junit.jupiter.api.Test;

class ListClientTest {
    private final List<StandardHttpRequest> requests = new CopyOnWriteArrayList<>();

    /** Records each request instead of sending it. */
    private final Interceptor recorder = new Interceptor() {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            requests.add((StandardHttpRequest) request);
            throw new UnsupportedOperationException("recorded");
        }
    };

    @Test
    void listClientWaitsLongerAndKeepsTheInterceptorsAndTheUser() {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:1")
                .withImpersonateUsername("billing")
                .build();
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("recorder", recorder))
                .build()) {
            for (KubernetesClient each : List.of(Informers.listClient(client), client)) {
                assertThatThrownBy(() -> each.nodes().list()).hasStackTraceContaining("recorded");
            }
        }

        assertThat(requests)
                .extracting(StandardHttpRequest::getTimeout)
                .containsExactly(Duration.ofMinutes(1), Duration.ofSeconds(10));
        assertThat(requests)
                .extracting(request -> request.header("Impersonate-User"))
                .containsOnly("billing");
    }
}
