// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Billing on a control machine, for an owner who is outside the mesh and knows no chain node. The tests build on each other. */
@Tag("machines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesBillingTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--nodes=1", "--billing", "--billing-period=15s"));
    }

    @Test
    @Order(1)
    void ownerDepositsAndIsChargedTheOperatorsPriceDespiteANetworkPolicy() throws IOException {
        Path policy = Files.writeString(zone().home().resolve("policy.yaml"), """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: closed}
                spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
                """);
        zone().kubectl("apply", "-f", policy.toString()).succeeded();
        String image = zone().kubectl("get", "application", Zone.EXAMPLE, "-o", "jsonpath={.spec.containers[0].image}")
                .succeeded();
        zone().owner().ok("deploy", "closed", "--image", image, "--port", "8080");
        zone().admin()
                .on("node-1", "statemesh prices set --data /etc/statemesh/node --node node-1 cpu=0.003")
                .succeeded();
        String key = "--key=" + zone().folder().resolve("account.key");
        zone().owner().ok("wallet", "deposit", "5", key);
        zone().owner().ok("bill", "link", key);
        String url = zone().url(Zone.EXAMPLE);

        eventually(() -> {
            zone().curl(url, "--fail").succeeded();
            assertThat(zone().owner().ok("bill", "--from=2020-01-01", "-o", "csv"))
                    .containsPattern("\"closed\",\"node-1\",cpu,.*,0.003,")
                    .contains("\"hello\",\"node-1\",egress");
        });
    }

    @Test
    @Order(3)
    void spendLimitPausesTheProjectUntilItIsRemoved() {
        String url = zone().url(Zone.EXAMPLE);
        zone().owner().ok("bill", "limit", "0");
        eventually(() -> assertThat(zone().kubectl("get", "pods", "-o", "name").succeeded())
                .isEmpty());
        assertThat(zone().kubectl("get", "events").succeeded()).contains("PausePending", "SpendLimitReached");
        assertThat(zone().kubectl("delete", "quota", "statemesh-spend-limit").err())
                .contains("Forbidden");

        zone().owner().ok("bill", "limit", "none");

        eventually(() -> zone().curl(url, "--fail").succeeded());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(4))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(assertion);
    }
}
