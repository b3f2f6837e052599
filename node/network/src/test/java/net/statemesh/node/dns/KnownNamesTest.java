// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.dns.Authority;
import net.statemesh.dns.ZoneNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

class KnownNamesTest {
    @TempDir
    Path folder;

    private final AtomicInteger updates = new AtomicInteger();

    @Test
    void theNextAgentKnowsThemBeforeTheApiAnswers() {
        Path file = folder.resolve("names.json");
        try (KnownNames names = new KnownNames(file)) {
            assertThat(names.now()).isSameAs(ZoneNames.NONE);
            tell(names);
            await().untilAsserted(() -> assertThat(addresses(names)).isEqualTo(2));
            // An update publishes the names before it marks them as unsaved. It has done both when the next one begins.
            tell(names);
            await().until(() -> updates.get() == 2);
        }
        try (KnownNames next = new KnownNames(file)) {
            assertThat(addresses(next)).isEqualTo(2);
        }
    }

    @Test
    void replicasOfDeadNodesAnswerNobody() {
        try (KnownNames names = new KnownNames(folder.resolve("names.json"))) {
            tell(names);
            names.nodes(List.of(new NodeBuilder()
                    .withNewMetadata()
                    .withName("node-2")
                    .endMetadata()
                    .withNewStatus()
                    .addNewCondition()
                    .withType("Alive")
                    .withStatus("False")
                    .endCondition()
                    .endStatus()
                    .build()));
            await().untilAsserted(() -> assertThat(addresses(names)).isEqualTo(1));
        }
    }

    @Test
    void aFileThatCannotBeReadIsNoReasonNotToStart() throws IOException {
        Path file = Files.writeString(folder.resolve("names.json"), "{");
        try (KnownNames names = new KnownNames(file)) {
            assertThat(names.now()).isSameAs(ZoneNames.NONE);
        }
    }

    /** A Service with a replica on each of two nodes. */
    private void tell(KnownNames names) {
        names.services(
                () -> {
                    updates.incrementAndGet();
                    return List.of(new ServiceBuilder()
                            .withNewMetadata()
                            .withNamespace("team")
                            .withName("db")
                            .endMetadata()
                            .withNewSpec()
                            .withClusterIP("None")
                            .endSpec()
                            .build());
                },
                () -> List.of(new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withNamespace("team")
                        .withName("db-0")
                        .withLabels(Map.of("kubernetes.io/service-name", "db"))
                        .endMetadata()
                        .withAddressType("IPv4")
                        .addNewEndpoint()
                        .withAddresses("10.64.1.2")
                        .withNodeName("node-1")
                        .endEndpoint()
                        .addNewEndpoint()
                        .withAddresses("10.64.2.2")
                        .withNodeName("node-2")
                        .endEndpoint()
                        .build()));
    }

    private static int addresses(KnownNames names) {
        return new Authority("eu-1", address -> true, "192.0.2.1")
                .answer(names.now(), Name.fromConstantString("db.team.svc.cluster.local."), Type.A, 0)
                .orElseThrow()
                .records()
                .size();
    }
}
