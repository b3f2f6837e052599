// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLContext;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RulesJson;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.ingress.route.Handling;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the rules of an entrypoint do to requests and answers. */
@Timeout(60)
class RouterRulesTest extends RoutedTest {
    private static final String TEXT = "compress me, ".repeat(20_000);
    private static final String ANN =
            "ann:" + OpenBSDBCrypt.generate("2y", "open sesame".toCharArray(), new byte[16], 4);

    private int echo() {
        return fixture.backend(Backend.echoing()).port();
    }

    private int answering(String head, String body) {
        return fixture.backend(connection -> {
                    while (connection.readHead() != null) {
                        connection.write(
                                "HTTP/1.1 " + head + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
                    }
                })
                .port();
    }

    private static Handling ruled(String rules) {
        return Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read(rules));
    }

    private static String login(String pair) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void headersOfRequestsAreSetAddedAndRemovedUnderEverySpelling() {
        fixture.rule(
                "{requestHeaders: {set: {'X-Role': 'guest', Host: 'inner'}, add: {Via: 'two'}, remove: ['X-Secret']}}",
                echo());

        String seen = fixture.connect()
                .ask("GET", "/", "x-role: admin", "X_Role: admin", "Via: one", "X-Secret: s")
                .body();

        assertThat(seen)
                .contains(
                        "X-Role: guest",
                        "Via: one",
                        "Via: two",
                        "\r\nHost: inner",
                        "X-Forwarded-Host: " + RouterFixture.SHOP)
                .doesNotContain("admin", "X-Secret", "\r\nHost: shop");
    }

    @Test
    void headersOfAnswersHoldForTheRoutersOwnToo() {
        String rules = "{responseHeaders: {set: {'Strict-Transport-Security': 'max-age=1'}, remove: ['Server']}}";
        fixture.rule(rules, answering("200 OK\r\nServer: old\r\nStrict-Transport-Security: other", "ok"));
        RawClient client = fixture.connect();
        assertThat(client.ask("GET", "/").head()).contains("max-age=1").doesNotContain("Server", "other");

        fixture.rule(rules);
        assertThat(client.ask("GET", "/").head()).contains(" 503 ", "max-age=1").doesNotContain("Server");
    }

    @ParameterizedTest
    @CsvSource({
        "/api, /, /api, /",
        "/api, /, /api?a=/b, /?a=/b",
        "/api, /, /api/a%2Fb, /a%2Fb",
        "/api, /, /api/a..b%252Fc;d, /a..b%252Fc;d",
        "/api, /, /api//elsewhere.example, /elsewhere.example",
        "/api, /v2, /api/, /v2/",
        "/, /v2, /a, /v2/a",
        "/, /v2/, /a, /v2/a"
    })
    void pathIsRewritten(String path, String to, String asked, String seen) {
        fixture.serve(RouterFixture.claim(RouterFixture.SHOP, path, ruled("{rewritePath: '" + to + "'}"), echo()));

        assertThat(fixture.connect().ask("GET", asked).body()).startsWith("GET " + seen + " HTTP/1.1\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"%2e%2E", "%252e%252e", "%25252525252e.", "..%252f", "..%20", "..%00", "%ef%bc%8e%ef%bc%8e"})
    void nobodyClimbsOutOfARewrittenPath(String parent) {
        fixture.rule("{rewritePath: '/public'}", echo());

        assertThat(fixture.connect().ask("GET", "/" + parent + "/secret").body())
                .contains("SM-INGRESS-121");
    }

    @Test
    void redirectKeepsPathAndQueryAndNeedsNoReplica() {
        fixture.rule("{redirect: {to: 'https://www.shop.example', status: 308}}");
        RawClient client = fixture.connect();

        assertThat(client.ask("GET", "/a?b=c").head())
                .contains(" 308 ", "Location: https://www.shop.example/a?b=c\r\n");
        fixture.rule("{redirect: {to: '/'}}");
        assertThat(client.ask("GET", "/\\/elsewhere.example").header("location"))
                .isEqualTo("/elsewhere.example");
    }

    @Test
    void preflightPassesBeforeThePasswordAndARefusalCanBeRead() {
        fixture.rule(
                "{basicAuth: ['" + ANN + "'], cors: {origins: ['https://*.shop.example'], credentials: true}}", echo());
        RawClient client = fixture.connect();
        String origin = "Origin: https://a.shop.example";

        assertThat(client.ask(
                                "OPTIONS",
                                "/",
                                origin,
                                "Access-Control-Request-Method: PUT",
                                "Access-Control-Request-Headers: x-a")
                        .head())
                .contains(
                        " 204 ",
                        "Allow-Origin: https://a.shop.example",
                        "Allow-Methods: PUT",
                        "Allow-Headers: x-a",
                        "Credentials: true");
        assertThat(client.ask("GET", "/", origin).head()).contains(" 401 ", "Allow-Origin: https://a.shop.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://ashop.example",
                "https://a.shop.example.org",
                "https://evil.org/.shop.example",
                "null",
                ""
            })
    void otherOriginsGetNothingWhateverTheReplicaSays(String origin) {
        fixture.rule(
                "{cors: {origins: ['https://*.shop.example']}}",
                answering("200 OK\r\nAccess-Control-Allow-Origin: *", "ok"));

        assertThat(fixture.connect().ask("GET", "/", "Origin: " + origin).head())
                .contains("Vary: Origin")
                .doesNotContain("Allow-Origin");
    }

    @Test
    void passwordLetsInAndDoesNotReachTheReplica() {
        fixture.rule("{basicAuth: ['" + ANN + "']}", echo());
        RawClient client = fixture.connect();

        assertThat(client.ask("GET", "/").header("www-authenticate")).startsWith("Basic");
        assertThat(client.ask("GET", "/", login("ann:open sesame"), "X-Forwarded-User: root")
                        .body())
                .contains("X-Forwarded-User: ann")
                .doesNotContain("Authorization", "root");
        assertThat(client.ask("GET", "/", login("ann:guess")).status()).isEqualTo(401);
        assertThat(client.ask("GET", "/", login("bob:open sesame")).status()).isEqualTo(401);
        assertThat(client.ask("GET", "/", "Authorization: Basic %%").status()).isEqualTo(401);
        assertThat(fixture.refusals()).containsExactly(Map.entry("127.0.0.1: wrong password", 2L));
    }

    @Test
    void bodyWaitsWhileItsPasswordIsChecked() {
        fixture.rule("{basicAuth: ['" + ANN + "']}", echo());

        assertThat(fixture.connect()
                        .send("POST / HTTP/1.1\r\nHost: %s\r\n%s\r\nContent-Length: 4\r\n\r\nbody"
                                .formatted(RouterFixture.SHOP, login("ann:open sesame")))
                        .read()
                        .body())
                .endsWith("body");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//admin",
                "/x/../admin",
                "/%61dmin",
                "/admin%2Fusers",
                "/ADMIN",
                "/admin;x",
                "/./admin",
                "/x\\..\\admin",
                "/admin#x"
            })
    void guardedPathCannotBeReachedUnderAnotherSpelling(String path) {
        Backend replica = fixture.backend(Backend.echoing());
        fixture.serve(
                RouterFixture.claim(RouterFixture.SHOP, "/", Handling.PLAIN, replica.port()),
                RouterFixture.claim(
                        RouterFixture.SHOP, "/admin", ruled("{basicAuth: ['" + ANN + "']}"), replica.port()));
        RawClient client = fixture.connect();

        assertThat(client.ask("GET", path).status()).isEqualTo(400);
        assertThat(replica.requests).hasValue(0);
        assertThat(client.ask("GET", "/other//a%2Fb").status()).isEqualTo(200);
    }

    @Test
    void clientCertificateIsJudgedByTheRoutesAuthority() throws IOException {
        CertificateAuthority ours = CertificateAuthority.create(
                "ours", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        fixture.rule(demanding(ours), echo());

        assertThat(with(ours, Usage.CLIENT).body()).contains("X-Forwarded-Client-Subject: CN=ann");
        assertThat(with(ours, Usage.SERVER).status()).isEqualTo(403);
        assertThat(with(fixture.authority, Usage.CLIENT).status()).isEqualTo(403);
        assertThat(fixture.connect().ask("GET", "/").body()).contains("SM-INGRESS-119");
        assertThat(fixture.connect("other.local-1.statemesh.localhost")
                        .ask("GET", "/")
                        .status())
                .as("over the connection of another name")
                .isEqualTo(421);
    }

    /** Resumed sessions lost the certificate in traefik/traefik#7644 and envoyproxy/envoy#21235, and kept a right in apache/apisix#9525. */
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void clientThatComesAgainIsJudgedAgain(String protocol) {
        CertificateAuthority ours = CertificateAuthority.create(
                "ours", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        SSLContext remembering = fixture.sslContext(
                ours.issue(new Subject("ann"), AlternativeNames.dns(), Usage.CLIENT, Duration.ofDays(1)));
        Supplier<RawClient.Answer> visit = () -> {
            try (RawClient client = RawClient.tls(fixture.port(), RouterFixture.SHOP, remembering, protocol)) {
                return client.ask("GET", "/");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        int replica = echo();
        fixture.rule("{}", replica);
        assertThat(visit.get().body()).doesNotContain("Subject");

        fixture.rule(demanding(ours), replica);
        assertThat(Stream.generate(visit).limit(3))
                .allMatch(answer -> answer.body().contains("X-Forwarded-Client-Subject: CN=ann"));
        fixture.rule(demanding(fixture.authority), replica);
        assertThat(visit.get().status()).isEqualTo(403);
    }

    private static String demanding(CertificateAuthority authority) {
        return "{clientAuthority: '"
                + PemFiles.text(List.of(authority.certificate())).replace("\n", "\\n") + "'}";
    }

    /** They did not work together in nginx/nginx-gateway-fabric#5182. */
    @Test
    void preflightIsAnsweredBesideARewrite() {
        fixture.rule("{cors: {origins: ['https://a.test']}, rewritePath: '/v2'}", echo());

        RawClient.Answer preflight =
                fixture.connect().ask("OPTIONS", "/a", "Origin: https://a.test", "Access-Control-Request-Method: PUT");
        assertThat(preflight.head()).contains(" 204 ", "Access-Control-Allow-Origin: https://a.test");
        assertThat(fixture.connect().ask("GET", "/a", "Origin: https://a.test")).satisfies(answer -> {
            assertThat(answer.body()).contains("GET /v2/a ");
            assertThat(answer.header("access-control-allow-origin")).isEqualTo("https://a.test");
        });
    }

    private RawClient.Answer with(CertificateAuthority authority, Usage usage) throws IOException {
        Identity own = authority.issue(new Subject("ann"), AlternativeNames.dns(), usage, Duration.ofDays(1));
        try (RawClient client = RawClient.tls(fixture.port(), RouterFixture.SHOP, fixture.sslContext(own))) {
            return client.ask("GET", "/");
        }
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void textIsCompressedForWhoAcceptsIt(HttpClient.Version version) throws Exception {
        fixture.rule(
                "{compress: true}", answering("200 OK\r\nContent-Type: text/html; charset=utf-8\r\nETag: \"1\"", TEXT));
        HttpClient client = fixture.httpClient(version);

        for (int i = 0; i < 40; i++) {
            HttpResponse<byte[]> packed = client.send(
                    HttpRequest.newBuilder(fixture.uri("/"))
                            .header("Accept-Encoding", "br, gzip;q=0.5")
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            assertThat(packed.body()).hasSizeLessThan(TEXT.length() / 20);
            assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body())))
                    .hasContent(TEXT);
            assertThat(packed.headers().map())
                    .containsEntry("etag", List.of("\"1-sm-gzip\""))
                    .containsEntry("vary", List.of("Accept-Encoding"));
        }
        assertThat(fixture.connect()
                        .ask("GET", "/", "Accept-Encoding: gzip;q=0")
                        .body())
                .isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "200 OK\r\nContent-Type: image/png",
                "200 OK\r\nContent-Type: text/event-stream",
                "206 Partial\r\nContent-Type: text/plain",
                "200 OK\r\nContent-Type: text/plain\r\nContent-Encoding: br",
                "200 OK\r\nContent-Type: text/plain\r\nCache-Control: no-transform"
            })
    void otherAnswersStayAsTheyAre(String head) {
        fixture.rule("{compress: true}", answering(head, TEXT));

        assertThat(fixture.connect().ask("GET", "/", "Accept-Encoding: gzip").body())
                .isEqualTo(TEXT);
    }

    @Test
    void compressedPiecesArriveBeforeTheAnswerEnds() throws Exception {
        Backend slow = fixture.backend(connection -> {
            connection.readHead();
            connection.write(
                    "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nfirst\r\n");
            connection.readHead();
        });
        fixture.rule("{compress: true}", slow.port());

        try (InputStream body = fixture.httpClient(HttpClient.Version.HTTP_1_1)
                .send(
                        HttpRequest.newBuilder(fixture.uri("/"))
                                .header("Accept-Encoding", "gzip")
                                .build(),
                        HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            byte[] first = new byte[5];
            new DataInputStream(new GZIPInputStream(body)).readFully(first);
            assertThat(first).asString().isEqualTo("first");
        }
    }

    @Test
    void visitorStaysWithItsReplicaUntilThatIsGone() {
        int one = answering("200 OK", "one");
        int two = answering("200 OK", "two");
        fixture.rule("{sticky: true}", one, two);
        RawClient client = fixture.connect();
        RawClient.Answer first = client.ask("GET", "/");
        String cookie = "Cookie: a=b; " + first.header("set-cookie").split(";", 2)[0] + "; c=d";

        for (int i = 0; i < 4; i++) {
            assertThat(client.ask("GET", "/", cookie)).satisfies(again -> {
                assertThat(again.body()).isEqualTo(first.body());
                assertThat(again.header("set-cookie")).isNull();
            });
        }
        fixture.rule("{sticky: true}", first.body().equals("one") ? two : one);
        assertThat(client.ask("GET", "/", cookie).header("set-cookie"))
                .isNotNull()
                .isNotEqualTo(first.header("set-cookie"));
    }

    @Test
    void canaryGetsItsShareHoweverManyReplicasItHas() throws IOException {
        Backend canary = fixture.backend(Backend.answering("new"));
        Backend stable = fixture.backend(Backend.answering("old"));
        Handling handling = Handling.PLAIN.withCanary(List.of("replica-" + canary.port()), 7);
        fixture.serve(RouterFixture.claim(RouterFixture.SHOP, "/", handling, canary.port(), stable.port()));
        RawClient client = fixture.connect();

        IntStream.range(0, 100).forEach(_ -> client.ask("GET", "/"));
        assertThat(canary.requests).hasValue(7);

        canary.close();
        assertThat(IntStream.range(0, 100).mapToObj(_ -> client.ask("GET", "/").body()))
                .containsOnly("old");
    }

    @Test
    void pagesOfTheOwnerReplaceErrorsForPeopleOnly() {
        String pages = "pages: {'404': 'nöt here', '5xx': 'broken', maintenance: 'back soon'}";
        fixture.rule("{" + pages + "}", answering("404 Not Found\r\nContent-Encoding: gzip", TEXT));
        RawClient client = fixture.connect();

        assertThat(client.ask("GET", "/")).satisfies(page -> {
            assertThat(page.body()).isEqualTo("nöt here");
            assertThat(page.head()).contains(" 404 ").doesNotContain("gzip");
        });
        assertThat(client.ask("GET", "/", "Accept: application/json").body()).isEqualTo(TEXT);
        fixture.rule("{" + pages + "}");
        assertThat(client.ask("HEAD", "/").header("content-length")).isEqualTo("6");
        assertThat(client.ask("GET", "/").body()).isEqualTo("broken");
        fixture.rule("{maintenance: true, " + pages + "}", echo());
        assertThat(client.ask("GET", "/")).satisfies(page -> {
            assertThat(page.body()).isEqualTo("back soon");
            assertThat(page.head()).contains(" 503 ", "Retry-After");
        });
    }

    @Test
    void routeHasItsOwnLimitsOfBodyAndTime() {
        Backend silent = fixture.backend(connection -> {
            connection.readHead();
            connection.in.readAllBytes();
        });
        fixture.rule("{maxBodyBytes: 4, timeoutSeconds: 2}", silent.port());

        assertThat(fixture.connect().ask("POST", "/", "Content-Length: 5").body())
                .contains("the 4 bytes");
        RawClient waiting = fixture.connect().get("/");
        await().until(() -> silent.requests.get() == 1);
        fixture.pass(3);
        assertThat(waiting.read().body()).contains("did not respond within 2 s");
        String chunks = "POST / HTTP/1.1\r\nHost: " + RouterFixture.SHOP
                + "\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n12345\r\n";
        assertThat(fixture.connect().send(chunks).read().status()).isEqualTo(413);
    }

    @Test
    void rulesOutliveARestartWithoutTheApi() {
        fixture.rule("{basicAuth: ['" + ANN + "'], compress: false}", echo());
        fixture.restart(() -> {});

        assertThat(fixture.connect().ask("GET", "/").status()).isEqualTo(401);
    }
}
