// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.settle.TestPool;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A zone that at first has no chain. The browser test covers payments against real contracts. */
class MarketTest implements Market.Sources {
    private static final String WALLET = "0x" + "ab".repeat(20);
    private static final Map<String, String> OBJECTS = Map.of("/api/v1/nodes", """
            {"items": [{"metadata": {"name": "node-1"}, "spec": {},
              "status": {"allocatable": {"cpu": "4", "memory": "8Gi"}, "conditions": [{"type": "Ready", "status": "True"}]}},
              {"metadata": {"name": "joined", "labels": {"statemesh.net/node-key": "0x01", "statemesh.net/trust": "probation"},
                "annotations": {"grant.statemesh.net/address": "10.1.2.3", "grant.statemesh.net/cpu": "1500m"}}, "spec": {}, "status": {}}]}
            """, "/api/v1/pods", """
            {"items": [{"metadata": {"name": "secret-name", "namespace": "secret-project"}, "status": {"phase": "Running"},
              "spec": {"nodeName": "node-1", "containers": [{"name": "web", "resources": {"requests": {"cpu": "500m", "memory": "1Gi"}}}]}}]}
            """);

    private final List<String> reads = new ArrayList<>();
    private final Market market = new Market(this);
    private Optional<String> chainUrl = Optional.empty();
    private Optional<JsonNode> pot = Optional.empty();

    @Test
    void visitorsShareOneReadingThatHasOnlySums() {
        JsonNode zones = get("/zones");

        assertThat(zones.at("/own/capacity/free/cpuMillis").asLong()).isEqualTo(3500);
        assertThat(zones.toString()).doesNotContain("secret", "node-1");
        assertThat(get("/zones")).isSameAs(zones);
        assertThat(reads).doesNotHaveDuplicates();
    }

    @Test
    void reputationIsPublicOnlyForJoinedNodesAndHasNoAddress() {
        JsonNode list = get("/reputation");

        assertThat(list.path("total").asInt()).isEqualTo(1);
        assertThat(list.at("/nodes/0/tier").asText()).isEqualTo("probation");
        assertThat(list.toString()).doesNotContain("10.1.2.3", "node-1");
        assertThat(get("/reputation/joined").at("/offered/cpuMillis").asLong()).isEqualTo(1500);
        assertThatThrownBy(() -> get("/reputation/node-1")).hasMessageContaining("publishes no reputation");
        assertThat(reads).hasSize(1);
    }

    @Test
    void missingServicesAreExplained() {
        assertThat(get("/bridge").path("enabled").asBoolean(true)).isFalse();
        assertThatThrownBy(() -> get("/towers")).hasMessage("This zone has no chain.");
        assertThatThrownBy(() -> get("/transfers/0x" + "00".repeat(32))).hasMessage("This zone has no bridge.");
    }

    @Test
    void malformedValuesAreRefusedByName() {
        assertThatThrownBy(() -> get("/wallets/" + WALLET + "/../../projects/shop"))
                .hasMessageStartingWith("The wallet is '0xabab");
        assertThatThrownBy(() -> get("/transactions/7")).hasMessageContaining("64 hexadecimal digits");
        assertThatThrownBy(() -> get("/payments")).isInstanceOf(StateMeshException.class);
        assertThatThrownBy(() -> pay("0x12", "1")).hasMessageStartingWith("The signature is '0x12'");
        assertThatThrownBy(() -> pay("0x" + "00".repeat(65), "-1")).hasMessageStartingWith("The deadline is '-1'");
    }

    @Test
    void onlyAProvenPotGetsADepositToSign() throws IOException {
        TestPool zone = new TestPool();
        Pot first = DevPayments.install(zone.owner, "old", TestPool.SETTLER.address());
        Address copy = zone.owner.deploy(PaymentsContract.creation(first.token()), Word.ONE);
        JsonNode deposit = Json.object()
                .put("kind", "deposit")
                .put("wallet", TestPool.OWNER.address().toString())
                .put("amount", "1");
        HttpServer node = zone.node.serve();
        try {
            chainUrl = Optional.of("http://127.0.0.1:" + node.getAddress().getPort());
            pot = Optional.of(Json.tree(first));
            assertThatThrownBy(() -> market.handle("POST", "/payments", deposit))
                    .hasMessageContaining("can take all deposits");
            pot = Optional.of(Json.tree(new Pot(first.chainId(), copy, first.token(), first.zone())));
            assertThatThrownBy(() -> market.handle("POST", "/payments", deposit))
                    .hasMessageContaining("is not known");
            pot = Optional.of(Json.tree(zone.payments.pot()));
            assertThat(market.handle("POST", "/payments", deposit).has("message"))
                    .isTrue();
        } finally {
            node.stop(0);
        }
    }

    private JsonNode get(String path) {
        return market.handle("GET", path, Json.object());
    }

    private void pay(String signature, String deadline) {
        market.handle(
                "POST",
                "/payments",
                Json.object().put("wallet", WALLET).put("signature", signature).put("deadline", deadline));
    }

    @Override
    public String zone() {
        return "local-1";
    }

    @Override
    public Optional<String> chainUrl() {
        return chainUrl;
    }

    @Override
    public Optional<JsonNode> billing(String method, String path, @Nullable JsonNode body) {
        return pot.filter(_ -> path.equals("/payments/pot"));
    }

    @Override
    public Optional<JsonNode> read(String path) {
        reads.add(path);
        return Optional.ofNullable(OBJECTS.get(path)).map(json -> Json.parse(path, json, JsonNode.class));
    }

    @Override
    public Optional<Path> bridgeFolder() {
        return Optional.empty();
    }
}
