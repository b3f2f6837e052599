// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.history.History;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.billing.funds.Webhooks;
import net.statemesh.metering.zone.MeteringObjects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Funding, authorization and input checks, through the API and the service's own loops. */
@Tag("acceptance")
class BillingServiceTest extends BilledZone {
    private static final int PERIOD_SECONDS = 4;

    @BeforeAll
    void createProjects() throws Exception {
        api.resource(MeteringObjects.prices(new PriceList(Prices.DEFAULT, 0, PERIOD_SECONDS)))
                .update();
        startService();
        List.of("shop", "blog").forEach(this::createProject);
        until(() -> account("shop").path("availableMicros").asLong() > 0);
    }

    @Test
    void projectIsWarnedPausedAndResumedButNotWhileTheChainStandsStill() throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        HttpServer hook = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", exchange -> {
            calls.add(JSON.readTree(exchange.getRequestBody()).path("reason").asText());
            exchange.sendResponseHeaders(calls.size() == 1 ? 500 : 204, -1);
            exchange.close();
        });
        hook.start();
        parts.keep(() -> hook.stop(0));
        post(
                "shop/webhook",
                Map.of("url", "http://127.0.0.1:" + hook.getAddress().getPort()));
        createPod("first");
        until(() -> account("shop").path("heldMicros").asLong() > 0);
        post("shop/wallet", consent("shop"));
        until(() -> calls.contains("PausePending"));

        seconds.addAndGet(TestLedger.HOUR);
        createPod("second");
        until(() -> account("shop").path("hourlyMicros").asLong() >= 7000);
        assertThat(account("shop").path("state").asText()).isEqualTo("PausePending");
        assertThat(send(admin, HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/v1/zone")))
                        .body())
                .as("this zone has no master")
                .contains("No usage has been collected");

        until(() -> tick()
                && api.pods().inNamespace("shop").list().getItems().stream().allMatch(Pod::isMarkedForDeletion));
        assertThatThrownBy(() -> createPod("third"))
                .satisfies(e -> assertThat(Pause.inRefusal(e.toString())).hasValue(Pause.OUT_OF_FUNDS));

        post("shop/credits", Map.of("id", "trial", "amount", "10", "reason", "trial"));
        until(() -> tick()
                && calls.contains("Funded")
                && api.resourceQuotas().inNamespace("shop").list().getItems().isEmpty());
        assertThat(calls).containsExactly("PausePending", "PausePending", "OutOfFunds", "Funded");
        assertThat(api.v1().events().inNamespace("shop").list().getItems())
                .extracting(event -> event.getReason())
                .containsAll(calls);
    }

    @Test
    void priceListCannotChangeThePeriod() throws Exception {
        var list = api.resource(MeteringObjects.prices(new PriceList(Prices.DEFAULT, 0, 60)));
        list.update();

        assertThat(account("blog").path("periodSeconds").asLong()).isEqualTo(PERIOD_SECONDS);
        until(() -> PriceList.of(list.get().getData()).periodSeconds() == PERIOD_SECONDS);
    }

    @Test
    void consentWorksOnceAndOnlyForItsWalletAndProject() throws Exception {
        Map<String, String> consent = consent("blog");

        assertThat(post("shop/wallet", consent).statusCode()).isEqualTo(400);
        assertThat(post(
                                "blog/wallet",
                                Map.of(
                                        "wallet",
                                        TestLedger.ZONE_KEY.address().toString(),
                                        "signature",
                                        consent.getOrDefault("signature", "")))
                        .statusCode())
                .isEqualTo(400);
        assertThat(post("blog/wallet", consent).statusCode()).isEqualTo(200);
        assertThat(post("blog/wallet", Map.of("wallet", "")).statusCode()).isEqualTo(200);
        assertThat(post("blog/wallet", consent).statusCode()).isEqualTo(400);
    }

    @Test
    void usersReachOnlyTheWalletMethodsOfTheChain() throws Exception {
        assertThat(send(stranger, chainRequest("eth_chainId")).body()).contains("\"0x7\"", "\"id\":42");
        assertThat(send(stranger, chainRequest("debug_traceCall")).body()).contains("method is 'debug_traceCall'");
        assertThat(send(stranger, chainRequest("eth_chainId").header("Authorization", "Bearer wrong"))
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void repeatedCreditAndReversedRangeAreReported() throws Exception {
        createProject("wiki");
        Map<String, String> credit = Map.of("id", "once", "amount", "1", "reason", "trial");

        assertThat(post("wiki/credits", credit).body()).contains("\"repeated\":false");
        assertThat(post("wiki/credits", credit).body()).contains("\"repeated\":true", "\"creditMicros\":1000000,");
        assertThat(send(admin, request("wiki/statement?from=2026-02-01T00:00:00Z&to=2026-01-01T00:00:00Z"))
                        .body())
                .contains("from is '2026-02-01T00:00:00Z'");
    }

    @Test
    void selfServiceProjectIsPausedUntilItHasFundsAndItsChangesAreAudited() throws Exception {
        createProject("own", Map.of(ConsoleNames.SELF_SERVICE_LABEL, "true"));
        until(() -> !api.resourceQuotas().inNamespace("own").list().getItems().isEmpty());
        assertThat(account("own").path("sponsored").asBoolean(true)).isFalse();

        post("own/limit", Map.of("amount", "much"));
        post("own/webhook", Map.of("url", "http://127.0.0.1:" + port + "/secret"));
        post("own/webhook", Map.of("url", "none"));
        post("own/credits", Map.of("id", "own", "amount", "2", "reason", "trial"));

        until(() -> api.resourceQuotas().inNamespace("own").list().getItems().isEmpty());
        assertThat(api.resources(History.class)
                        .inNamespace("own")
                        .withName("audit.billing")
                        .require()
                        .getSpec()
                        .entries())
                .extracting(entry -> entry.actor() + " " + entry.message() + " " + entry.about())
                .containsExactly("admin billing/webhook ", "admin billing/webhook none", "admin billing/credits 2");
    }

    @Test
    void memberWhoIsNotAnOwnerReadsTheAccountAndChangesNothing() throws Exception {
        createProject("team");
        api.resourceList("""
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: team},
                 rules: [{apiGroups: [statemesh.net], resources: [projects], resourceNames: [team], verbs: [get]},
                         {apiGroups: [statemesh.net], resources: [applications], verbs: [create]}]}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: team},
                 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: team},
                 subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: eve}]}
                """).create();

        until(() -> send(stranger, request("team/statement")).statusCode() == 200);
        for (String part : List.of("wallet", "limit", "webhook", "credits")) {
            assertThat(send(stranger, request("team/" + part).POST(HttpRequest.BodyPublishers.ofString("{}")))
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void onlyAuthorizedCallersSeeAProject() throws Exception {
        assertThat(send(stranger, request("blog/statement")).statusCode()).isEqualTo(403);
        assertThat(send(admin, request("blog").header("Authorization", "Bearer wrong"))
                        .statusCode())
                .isEqualTo(401);
        assertThat(send(admin, request("blog").header("Origin", "https://example.test"))
                        .statusCode())
                .isEqualTo(401);
        assertThat(send(admin, request("absent")).statusCode()).isEqualTo(404);
        for (String part : List.of("statement", "periods", "spent")) {
            assertThat(send(admin, request("blog/" + part)).statusCode()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,50", "-1", "0.0000001", "1e3", ""})
    void malformedAmountMovesNothing(String amount) throws Exception {
        for (String part : List.of("credits", "limit")) {
            assertThat(post("blog/" + part, Map.of("id", "x", "amount", amount, "reason", "x"))
                            .body())
                    .contains("amount '" + amount + "'");
        }
        assertThat(account("blog").path("creditMicros").asLong()).isZero();
        assertThat(account("blog").hasNonNull("limitMicros")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://127.0.0.1:", "https://localhost:", "http://127.0.0.1:", "not a URL "})
    void publicZoneRefusesAPrivateWebhook(String url) {
        assertThatThrownBy(() -> new Webhooks(ledger, TestLedger.ZONE, false).check(url + port))
                .hasMessageContaining("not accepted");
    }

    private void createPod(String name) {
        api.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace("shop")
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName("node-1")
                        .addNewContainer()
                        .withName("web")
                        .withImage("web")
                        .withNewResources()
                        .addToRequests("cpu", new Quantity("1"))
                        .endResources()
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
    }

    private boolean tick() {
        chain.advance(1);
        return seconds.incrementAndGet() > 0;
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(condition);
    }

    private HttpRequest.Builder chainRequest(String method) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/v1/chain"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"id\": 42, \"method\": \"" + method + "\"}"));
    }
}
