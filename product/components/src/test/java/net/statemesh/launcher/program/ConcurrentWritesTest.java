// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.NodeWebhooks;
import net.statemesh.launcher.prometheus.AlertReceiver;
import net.statemesh.launcher.prometheus.ReceiverStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConcurrentWritesTest {
    @Test
    void writesSucceedAlthoughTheObjectChangesBeforeEveryRequest(@TempDir Path root) throws IOException {
        try (AlertFixture zone = new AlertFixture(root)) {
            ReceiverStore store = new ReceiverStore(zone.administrator);
            store.set(new AlertReceiver("1", zone.url("/old"), "", null));
            KubernetesClient loser = precededBy(zone, () -> {
                String change = UUID.randomUUID().toString();
                store.report(store.status().orElseThrow(), "a", change);
                zone.administrator
                        .resource(new SecretBuilder()
                                .withNewMetadata()
                                .withNamespace(GrantRoles.NAMESPACE)
                                .withName("node-1")
                                .addToAnnotations("change", change)
                                .endMetadata()
                                .build())
                        .serverSideApply();
            });

            new NodeWebhooks(loser).setAlerted("node-1", true);
            new ReceiverStore(loser).set(new AlertReceiver("2", zone.url("/new"), "", null));

            assertThat(new NodeWebhooks(zone.administrator).alerted()).containsExactly("node-1");
            assertThat(store.read().webhook()).endsWith("/new");
            assertThat(store.status().orElseThrow().revision()).isEqualTo("2");
            assertThat(store.status().orElseThrow().of("a")).isEmpty();
        }
    }

    private static KubernetesClient precededBy(AlertFixture zone, Runnable rival) {
        Interceptor interceptor = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                rival.run();
            }
        };
        return zone.api.keep(new KubernetesClientBuilder()
                .withConfig(zone.administrator.getConfiguration())
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("rival", interceptor))
                .build());
    }
}
