// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.bridge.service.DevCommittee;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Commands;
import net.statemesh.cli.Environment;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.chain.EarningsRecord;
import net.statemesh.cli.chain.OperatorMachine;
import net.statemesh.cli.chain.TowerEarnings;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.client.KeyFile;
import net.statemesh.client.SignedText;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.ManualSettlement;
import net.statemesh.payments.settle.MemoryLedger;
import net.statemesh.payments.settle.Settlement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators and users who reach the zone's chain only through its billing service. */
class WithoutChainAccessTest {
    private static final SigningKey USER = SigningKey.of(Word.of(1));
    private static final SigningKey SETTLER = SigningKey.of(Word.of(2));
    private static final SigningKey OPERATOR = SigningKey.of(Word.of(3));

    private final MemoryChain node = new MemoryChain(7, 1_800_000_000);
    private final Chain chain = new Chain(node);
    private final PaymentsContract payments =
            new PaymentsContract(chain, DevPayments.install(Transactor.shared(chain, USER), "dev", SETTLER.address()));
    private final MemoryLedger ledger = new MemoryLedger();
    private final ManualSettlement settlement = new ManualSettlement(payments, SETTLER, ledger);
    private final Parts parts = new Parts();
    private final AtomicReference<String> unlinkSignature = new AtomicReference<>("");
    private String url = "";
    private String authority = "";

    @TempDir
    Path home;

    @BeforeEach
    void serve() throws IOException, GeneralSecurityException {
        Duration valid = Duration.ofDays(1);
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        CertificateAuthority ca =
                CertificateAuthority.create("test", List.of(), valid, Clock.systemUTC(), new SecureRandom());
        Identity identity = ca.issue(
                new Subject("billing"), new AlternativeNames(List.of(), List.of(loopback)), Usage.SERVER, valid);
        authority = PemFiles.text(List.of(ca.certificate()));
        HttpsServer server = HttpsServer.create(new InetSocketAddress(loopback, 0), 0, "/", this::respond);
        server.setHttpsConfigurator(new HttpsConfigurator(
                ClientTls.context(authority, PemFiles.text(identity.chain()), PemFiles.text(identity.key()))));
        server.start();
        parts.<AutoCloseable>keep(() -> server.stop(0));
        url = "https://127.0.0.1:" + server.getAddress().getPort();
        KeyFile.create(home.resolve("key"), USER, Optional.empty());
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void operatorWhoHasLeftClaimsWithoutCredentials() throws IOException {
        Transactor.shared(chain, USER).send(new SignedCalls(payments, USER).deposit(10_000_000));
        ledger.charge(USER.address(), OPERATOR.address(), 2_500_000);
        node.advance(60);
        ledger.closePeriod(node.timeSeconds());
        settlement.step();
        node.advance(Duration.ofHours(1).toSeconds());
        settlement.step();
        Json.write(home.resolve("etc/earnings/dev.json"), record(url));
        KeyFile.create(home.resolve("operator.key"), OPERATOR, Optional.empty());

        assertThat(run("earnings")).contains("box has left zone dev", "$2.50 to claim");
        assertThat(run("earnings box --claim --auto-claim 20"))
                .contains("Paid $2.50 to " + OPERATOR.address(), "claimed automatically from $20.00");

        assertThat(payments.token().balance(OPERATOR.address())).isEqualTo(2_500_000);
    }

    @Test
    void joinedMachineAsksItsZoneForBillingAndOtherwiseUsesItsRecord() throws IOException {
        Json.write(home.resolve("etc/node.json"), Map.of("zone", "dev"));
        Json.write(
                home.resolve("etc/earnings/dev.json"),
                ((ObjectNode) Json.tree(record("https://127.0.0.1:1"))).without("candidates"));
        try (BillingApi billing = machine().billing()) {
            assertThat(billing.url()).isEqualTo("https://127.0.0.1:1");
        }

        writeCredentials(home.resolve("etc/node"));

        try (BillingApi billing = machine().billing()) {
            assertThat(billing.url()).isEqualTo(url);
        }
    }

    @Test
    void savedRecordFindsBillingAfterAFailover() {
        String lost = "https://127.0.0.1:" + FreePorts.one();
        Json.write(home.resolve("etc/node.json"), Map.of("zone", "dev"));
        Json.write(
                home.resolve("etc/earnings/dev.json"),
                new EarningsRecord(
                        "dev", "box", OPERATOR.address(), OPERATOR.address(), lost, authority, List.of(lost, url)));

        try (BillingApi billing = machine().billing()) {
            assertThat(billing.get("/payments/pot"))
                    .hasToString(Json.tree(payments.pot()).toString());
            assertThat(billing.url()).isEqualTo(url);
        }
    }

    @Test
    void callerWithoutCredentialsReadsOnlyThePot() {
        for (String body : List.of(
                "{\"method\":\"eth_sendRawTransaction\",\"params\":[\"0x00\"]}",
                "{\"method\":\"eth_call\",\"params\":[{\"data\":\"0x00\"}]}",
                "{\"method\":\"eth_call\",\"params\":[{\"to\":\""
                        + payments.pot().token() + "\"}]}")) {
            Settlement.Response response = settlement.service().handle("POST", "/chain", body);
            assertThat(response.status()).isEqualTo(400);
            assertThat(response.json()).contains("without credentials");
        }
    }

    @Test
    void userWithALoginUsesTheBridge() throws IOException {
        MemoryChain foreign = new MemoryChain(1, 1_800_000_000);
        Json.write(home.resolve("policy"), new DevCommittee(home, FreePorts.several(DevCommittee.SIZE)).policy());
        Address token = Transactor.shared(new Chain(foreign), USER)
                .deploy(Token.creation("Test", "TEST", USER.address(), 9_000_000), Word.ZERO);
        String options = " --route ~/route --key ~/key --foreign-rpc " + serve(foreign);
        run("bridge deploy ~/policy --symbol USDC --token " + token + " --rpc " + serve(node) + options);
        writeCredentials(home.resolve("login"));

        assertThat(run("bridge deposit 1 --wait-minutes 0 --data ~/login" + options))
                .containsPattern("deposit-\\d+ is ");
    }

    @Test
    void holderWithoutALoginEndsALinkThroughTheConsole() throws IOException {
        Files.writeString(home.resolve("ca.crt"), authority);
        String options = " --key ~/key --ca ~/ca.crt --console " + url;

        assertThat(run("wallet statement" + options)).contains("linked to the project shop");
        assertThat(run("bill unlink --project shop" + options)).contains("no longer pays for shop");

        assertThat(SignedText.signer(BillingNames.unlinkMessage("dev", "shop", "once"), unlinkSignature.get()))
                .hasValue(USER.address());
    }

    private JsonNode ofHolder(String path, String body) {
        if (path.endsWith("/unlink")) {
            unlinkSignature.set(Json.parse("The request", body, JsonNode.class)
                    .path("signature")
                    .asText());
        }
        return Json.tree(Map.of("zone", "dev", "links", List.of(Map.of("project", "shop", "linkChallenge", "once"))));
    }

    private EarningsRecord record(String billingUrl) {
        return new EarningsRecord("dev", "box", OPERATOR.address(), OPERATOR.address(), billingUrl, authority);
    }

    private OperatorMachine machine() {
        return new OperatorMachine(home.resolve("etc"), home);
    }

    private void writeCredentials(Path folder) throws IOException {
        Path ca = Files.writeString(Files.createDirectories(folder).resolve("ca.crt"), authority);
        Files.writeString(folder.resolve("kubeconfig"), """
                clusters: [{name: zone, cluster: {server: "%s", certificate-authority: "%s"}}]
                users: [{name: ann, user: {token: secret}}]
                contexts: [{name: zone, context: {cluster: zone, user: ann}}]
                current-context: zone
                """.formatted(url, ca));
    }

    private String serve(MemoryChain served) throws IOException {
        HttpServer server = served.serve();
        parts.<AutoCloseable>keep(() -> server.stop(0));
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Settlement.Response response;
            if (path.startsWith("/payments/")) {
                response = settlement
                        .service()
                        .handle(exchange.getRequestMethod(), path.substring("/payments".length()), body);
            } else if (path.startsWith("/api/billing/v1/")) {
                response = new Settlement.Response(200, ofHolder(path, body).toString());
            } else if (exchange.getRequestHeaders().containsKey("Authorization")) {
                response = new Settlement.Response(200, ofUser(path, body).toString());
            } else {
                response = new Settlement.Response(401, "{}");
            }
            byte[] json = response.json().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.status(), json.length);
            exchange.getResponseBody().write(json);
        }
    }

    private JsonNode ofUser(String path, String body) {
        if (!path.equals("/v1/chain")) {
            return Json.tree(path.equals("/v1/zone") ? Map.of("ownChain", true) : Map.of("data", Map.of("url", url)));
        }
        JsonNode request = Json.parse("The request", body, JsonNode.class);
        return node.exchange(
                request.path("method").asText(),
                request.path("params").valueStream().toArray());
    }

    private String run(String line) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(output, true, StandardCharsets.UTF_8);
        int code = Commands.run(
                new Environment(Map.of(), home, InputStream.nullInputStream(), printed, printed, false, false, false),
                List.of(CommandEntry.leaf(
                        "earnings",
                        "Show earnings.",
                        session -> new TowerEarnings(session, new NodeEarnings(session, machine()), machine()))),
                Stream.of(line.split(" ", -1))
                        .map(word -> word.replace("~", home.toString()))
                        .toArray(String[]::new));
        assertThat(code).as(output.toString(StandardCharsets.UTF_8)).isZero();
        return output.toString(StandardCharsets.UTF_8);
    }
}
