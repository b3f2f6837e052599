// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import net.statemesh.api.Hostnames;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.zone.TestZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renewal windows (RFC 9773), profiles and rate limits. Debian's Pebble supports none of them, so the test runs a fake CA that rejects every order. */
@Timeout(120)
@Tag("slow")
class CertificatesTest {
    private static final String SHOP = "shop.example";
    private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private static final Instant BY_LIFETIME = NOW.plus(Duration.ofDays(60));

    private final CertificateAuthority authority = CertificateAuthority.create(
            "played", List.of(), Duration.ofDays(100), Clock.systemUTC(), new SecureRandom());
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<JsonNode> orders = new CopyOnWriteArrayList<>();
    private final List<JsonNode> accountRequests = new CopyOnWriteArrayList<>();
    private volatile String window = "";
    private volatile boolean sendsRetryAfter;
    private HttpsServer server;
    private String origin;
    private TestZone zone;
    private ZoneSettings settings;

    @BeforeEach
    void keepACertificate(@TempDir Path folder) throws IOException, GeneralSecurityException {
        Identity own = authority.issue(
                new Subject("localhost"), AlternativeNames.dns("localhost"), Usage.SERVER, Duration.ofDays(90));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        server.setHttpsConfigurator(new HttpsConfigurator(serving(own)));
        server.start();
        origin = "https://localhost:" + server.getAddress().getPort();
        zone = TestZone.withoutMaster(folder);
        settings = ZoneSettings.from(TestZone.SETTINGS
                .toConfigMap()
                .edit()
                .addToData(Map.of(
                        "dnsPort",
                        "1",
                        "addresses",
                        "127.0.0.1",
                        "acme",
                        origin + "/dir",
                        "acmeRoots",
                        PemFiles.text(List.of(authority.certificate()))))
                .build());
        kept().write(Map.of(
                CertificateSecrets.CHAIN,
                PemFiles.text(own.chain()),
                CertificateSecrets.KEY,
                PemFiles.text(own.key()),
                KeptCertificate.ISSUER,
                origin + "/dir",
                KeptCertificate.RENEW_AT,
                BY_LIFETIME));
    }

    @AfterEach
    void stop() {
        zone.close();
        server.stop(0);
    }

    private static SSLContext serving(Identity own) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
        exchange.getResponseHeaders().set("Location", origin + "/account/1");
        switch (path) {
            case "/dir", "/other-dir" ->
                send(
                        exchange,
                        200,
                        "{'newNonce': '@/nonce', 'newAccount': '@/account', 'newOrder': '@/order', 'renewalInfo': '@/ari', 'meta': {'profiles': {'shortlived': 'six days'}}}");
            case "/nonce" -> exchange.sendResponseHeaders(200, -1);
            case "/account", "/account/1" -> {
                accountRequests.add(payload(exchange));
                send(exchange, 200, "{'status': 'valid', 'contact': ['mailto:old@example.net']}");
            }
            case "/order" -> {
                orders.add(payload(exchange));
                if (sendsRetryAfter) {
                    exchange.getResponseHeaders().set("Retry-After", "3600");
                }
                send(exchange, 429, "{'type': 'urn:ietf:params:acme:error:rateLimited', 'detail': 'enough'}");
            }
            default -> {
                asked.add(path.substring("/ari/".length()));
                exchange.getResponseHeaders().set("Retry-After", "7200");
                send(exchange, 200, "{'suggestedWindow': {" + window + "}}");
            }
        }
        exchange.close();
    }

    private static JsonNode payload(HttpExchange exchange) throws IOException {
        ObjectMapper json = new ObjectMapper();
        return json.readTree(Base64.getUrlDecoder()
                .decode(json.readTree(exchange.getRequestBody()).path("payload").asText()));
    }

    private ZoneSettings with(Map<String, String> changes) {
        return ZoneSettings.from(
                settings.toConfigMap().edit().addToData(changes).build());
    }

    private Certificates.Standing tend(String domain, ZoneSettings changed, String request)
            throws InterruptedException {
        return new Certificates(zone.admin(), Clock.systemUTC()).tend(domain, changed, request);
    }

    private void send(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.replace('\'', '"').replace("@", origin).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders()
                .set("Content-Type", status < 400 ? "application/json" : "application/problem+json");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    private KeptCertificate kept() {
        return new KeptCertificate(zone.admin(), Hostnames.suffix(settings));
    }

    private Certificates.Standing tend(int fromDays, int toDays) throws InterruptedException {
        window = "'start': '" + NOW.plus(Duration.ofDays(fromDays)) + "', 'end': '" + NOW.plus(Duration.ofDays(toDays))
                + "'";
        return new Certificates(zone.admin(), Clock.systemUTC()).tend(Hostnames.suffix(settings), settings);
    }

    @Test
    void renewalMovesIntoTheWindowWhichIsAskedForAgainWhenTheAuthoritySays() throws InterruptedException {
        Certificates.Standing standing = tend(10, 12);
        tend(10, 12);

        assertThat(kept().time(KeptCertificate.RENEW_AT))
                .isBetween(NOW.plus(Duration.ofDays(10)), NOW.plus(Duration.ofDays(12)));
        assertThat(standing.lookAfter()).isBetween(Duration.ofMinutes(110), Duration.ofMinutes(121));
        assertThat(asked).hasSize(1);
        assertThat(orders).isEmpty();
    }

    @Test
    void windowThatIsPastBringsAnOrderAtOnceAndTheOldCertificateStays() throws InterruptedException {
        Certificates.Standing standing = tend(-2, -1);

        assertThat(orders)
                .map(order -> order.path("replaces").asText())
                .isEqualTo(asked)
                .hasSize(1);
        assertThat(standing.until()).isAfter(BY_LIFETIME);
        assertThat(standing.trouble()).contains("enough");
    }

    @Test
    void windowThatEndsBeforeItBeginsIsPassedOver() throws InterruptedException {
        tend(2, -2);

        assertThat(kept().time(KeptCertificate.RENEW_AT)).isEqualTo(BY_LIFETIME);
        assertThat(orders).isEmpty();
    }

    /** The Secret has only the keys that earlier releases wrote. */
    @Test
    void changedAuthorityGetsAnOrderDespiteThePauseAfterTheLastIssuance() throws InterruptedException {
        kept().write(Map.of(KeptCertificate.NOT_BEFORE, NOW.plus(Duration.ofHours(1))));

        Certificates.Standing standing =
                tend(Hostnames.suffix(settings), with(Map.of("acme", origin + "/other-dir")), "");

        assertThat(orders).hasSize(1);
        assertThat(standing.until()).isAfter(BY_LIFETIME);
    }

    @Test
    void backoffEndsWhenTheOwnerChecksOrABindingAppears() throws InterruptedException {
        tend(SHOP, settings, "first");
        Instant later = NOW.plus(Duration.ofHours(6));
        new KeptCertificate(zone.admin(), SHOP).write(Map.of(KeptCertificate.NOT_BEFORE, later));
        assertThat(tend(SHOP, settings, "first").nextAttempt()).isEqualTo(later);
        assertThat(orders).hasSize(1);

        tend(SHOP, settings, "second");
        assertThat(orders).hasSize(2);
        assertThat(accountRequests).noneMatch(request -> request.has("externalAccountBinding"));

        zone.admin()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(SystemNames.NAMESPACE)
                        .withName("acme-bindings")
                        .endMetadata()
                        .addToStringData("localhost", "key-id " + "A".repeat(43))
                        .build())
                .create();
        tend(SHOP, settings, "second");
        assertThat(orders).hasSize(3);
        assertThat(accountRequests.getLast().has("externalAccountBinding")).isTrue();
    }

    @Test
    void retryAfterOfEachAuthorityIsHonoured() throws InterruptedException {
        sendsRetryAfter = true;
        ZoneSettings both = with(Map.of("acme", origin + "/dir," + origin + "/other-dir"));
        tend(SHOP, both, "first");
        tend(SHOP, both, "first");

        assertThat(tend(SHOP, both, "second").nextAttempt()).isAfter(NOW.plus(Duration.ofMinutes(59)));
        assertThat(orders).hasSize(2);
    }

    @Test
    void profileAndContactAreSent() throws InterruptedException {
        tend(SHOP, with(Map.of("acmeProfile", "shortlived", "acmeContact", "ops@example.net")), "");

        assertThat(orders).map(order -> order.path("profile").asText()).containsExactly("shortlived");
        assertThat(accountRequests)
                .as("the request for the account, and the update of its old contact")
                .map(request -> request.path("contact").toString())
                .containsExactly("[\"mailto:ops@example.net\"]", "[\"mailto:ops@example.net\"]");
    }

    @Test
    void unknownProfileIsReportedWithTheOfferedOnes() throws InterruptedException {
        assertThat(tend(SHOP, with(Map.of("acmeProfile", "short")), "").trouble())
                .contains("--acme-profile is 'short', but the CA offers shortlived");
        assertThat(orders).isEmpty();
    }

    @Test
    void certificateOfARemovedDomainIsWithdrawnAndReusedWhenItReturns() throws InterruptedException {
        String chain = kept().get(CertificateSecrets.CHAIN);
        RetiredCertificates retired = new RetiredCertificates(zone.admin(), Clock.systemUTC());

        retired.retire(kept().domain());
        assertThat(retired.sweep()).isEmpty();
        assertThat(zone.admin()
                        .secrets()
                        .inNamespace(CertificateSecrets.NAMESPACE)
                        .list()
                        .getItems())
                .singleElement()
                .satisfies(secret -> assertThat(secret.getData()).doesNotContainKey(CertificateSecrets.CHAIN));

        assertThat(tend(10, 12).until()).isAfter(BY_LIFETIME);
        assertThat(kept().get(CertificateSecrets.CHAIN)).isEqualTo(chain);
        assertThat(orders).isEmpty();
    }

    @Test
    void retiredCertificateIsDeletedAfterTheRetention() {
        new RetiredCertificates(zone.admin(), () -> NOW).retire(kept().domain());

        RetiredCertificates later = new RetiredCertificates(
                zone.admin(), () -> NOW.plus(RetiredCertificates.RETENTION).plusSeconds(1));
        later.sweep();

        assertThat(later.restore(kept().domain())).isFalse();
    }
}
