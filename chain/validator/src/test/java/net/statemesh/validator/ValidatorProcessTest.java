// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.StatusPages;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.node.NodeStatus;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidatorProcessTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @Test
    void paymentSentToTheRpcIsInABlockAndStaysThereAfterARestart(@TempDir Path folder) throws Exception {
        SigningKey validator = KeyFile.readOrMake(folder.resolve("validator.key"));
        SigningKey client = SigningKey.of(Word.of(77));
        Path network = folder.resolve("network.json");
        Files.writeString(
                network,
                NetworkFile.toJson(DevNetwork.of(
                        "test",
                        System.currentTimeMillis() / 1000,
                        List.of(validator.address()),
                        List.of(client.address()))));
        ValidatorConfig config = config(folder);
        Bytes payment = new TransactionDraft(
                        DevNetwork.CHAIN_ID,
                        0,
                        Word.ZERO,
                        Word.of(2_000_000_000L),
                        21_000,
                        Optional.of(new Address(0, 0, 0xbeef)),
                        Word.of(12),
                        Bytes.EMPTY)
                .sign(client);
        String balance = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"eth_getBalance\","
                + "\"params\":[\"0x000000000000000000000000000000000000beef\",\"latest\"]}";
        assertThat(config.status()).as("pages without statusListen").isNull();
        try (ValidatorProcess process = ValidatorProcess.start(config)) {
            String status = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"statemesh_status\",\"params\":[]}";
            assertThat(ask(process, status)).containsPattern("\"node\":\"[0-9a-f]{64}\"");
            String sent = ask(
                    process,
                    "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"eth_sendRawTransaction\",\"params\":[\"" + payment
                            + "\"]}");
            assertThat(sent).contains("\"result\":\"0x");
            Awaitility.await()
                    .untilAsserted(() -> assertThat(ask(process, balance)).contains("\"result\":\"0xc\""));
        }
        try (ValidatorProcess process = ValidatorProcess.start(config)) {
            assertThat(ask(process, balance)).contains("\"result\":\"0xc\"");
        }
        assertThat(ChainRepair.isAlone(config)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "maxNodes | 5000 | towers: RuleOutOfBounds: rule maxNodes, value 5000, least 1, most 3300",
                "graceSlots | 300 | /towers/rules/graceSlots is 300; it has to be below 2^8",
                "slotSeconds | -1 | /towers/rules/slotSeconds is -1; it must not be negative"
            })
    void ruleThatTheContractRefusesIsNamed(String rule, int value, String words, @TempDir Path folder)
            throws Exception {
        List<Address> founders = List.of(new Address(0, 0, 7));
        String usual = NetworkFile.toJson(DevNetwork.of("test", 1, founders, founders, founders));
        Files.writeString(
                folder.resolve("network.json"), usual.replaceFirst("(\"" + rule + "\" : )\\d+", "$1" + value));

        assertThatExceptionOfType(StateMeshException.class)
                .isThrownBy(() -> ValidatorProcess.start(config(folder)).close())
                .satisfies(refusal -> {
                    assertThat(refusal.code()).isEqualTo(ValidatorErrors.BAD_NETWORK);
                    assertThat(refusal.evidence()).containsExactly(words);
                });
    }

    @Test
    void refusedEventsShowInReadinessAndOnlyTroubleMakesUnfit() {
        StatusPages.Page refusing = ValidatorProcess.readiness(new NodeStatus(null, 0, false, null, "event 7", 1));
        assertThat(refusing.status()).isEqualTo(200);
        assertThat(refusing.text()).isEqualTo("ok\nrefused: event 7");
        StatusPages.Page split = ValidatorProcess.readiness(new NodeStatus(null, 0, true, "split", "event 7", 1));
        assertThat(split.status()).isEqualTo(503);
        assertThat(split.text()).isEqualTo("split\nrefused: event 7");
        StatusPages.Page late = ValidatorProcess.readiness(new NodeStatus(null, 0, true, null, null, 0));
        assertThat(late.status()).isEqualTo(503);
        assertThat(late.text()).isEqualTo("catching up");
    }

    private static ValidatorConfig config(Path folder) {
        return new ValidatorConfig(
                folder.resolve("node"),
                folder.resolve("network.json"),
                folder.resolve("validator.key"),
                "127.0.0.1:0",
                null,
                List.of(),
                "127.0.0.1:0",
                null,
                null,
                0,
                0,
                0);
    }

    private static String ask(ValidatorProcess process, String request) throws Exception {
        return HTTP.send(
                        HttpRequest.newBuilder(URI.create(
                                        "http://127.0.0.1:" + process.rpc().getPort()))
                                .POST(HttpRequest.BodyPublishers.ofString(request))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
