// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.impl.cache.CacheImpl;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PodsByNodeTest {
    @Test
    void findsThePodsOfADeadNodeWithoutReadingTheOthers() {
        AtomicInteger reads = new AtomicInteger();
        Config unused = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:1")
                .build();
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(unused).build();
                SharedIndexInformer<Pod> informer =
                        client.pods().inAnyNamespace().runnableInformer(0)) {
            PodsByNode index = new PodsByNode(informer);
            for (int i = 0; i < 1000; i++) {
                Pod pod = new Pod() {
                    @Override
                    public PodSpec getSpec() {
                        reads.incrementAndGet();
                        return super.getSpec();
                    }
                };
                pod.setMetadata(new ObjectMetaBuilder()
                        .withNamespace("shop")
                        .withName("pod-" + i)
                        .build());
                pod.setSpec(new PodSpecBuilder().withNodeName("node-" + i / 2).build());
                ((CacheImpl<Pod>) informer.getIndexer()).put(pod);
            }
            reads.set(0);

            assertThat(index.on(Set.of("node-7")))
                    .map(pod -> pod.getMetadata().getName())
                    .containsExactlyInAnyOrder("pod-14", "pod-15");
            assertThat(reads).hasValue(0);
        }
    }
}
