// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Function;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RulesJson;
import net.statemesh.ingress.route.Handling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules must not break what clients do with a response: conditional requests, redirects and cross-origin calls. */
@Timeout(60)
class RouterResponseRulesTest extends RoutedTest {
    private static final String CORS = "origins: ['https://front.example'], credentials: true";
    private static final String ORIGIN = "Origin: https://front.example";

    private int responding(Function<Backend.Connection, String> head) {
        return fixture.backend(connection -> {
                    while (connection.readHead() != null) {
                        String lines = head.apply(connection);
                        String body = lines.startsWith("200") ? "x".repeat(2000) : "";
                        connection.write(
                                "HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n%s".formatted(lines, body.length(), body));
                    }
                })
                .port();
    }

    @Test
    void tagOfACompressedResponseWorksInConditionalRequests() {
        fixture.rule("{compress: true}", responding(request -> {
            if (request.header("if-match") != null) {
                return request.header("if-match").equals("\"v6\", \"v7\"") ? "204 Saved" : "412 Changed";
            }
            return ("\"v7\"".equals(request.header("if-none-match")) ? "304 Same" : "200 OK")
                    + "\r\nContent-Type: text/plain\r\nETag: \"v7\"";
        }));
        RawClient client = fixture.connect();
        String tag = client.ask("GET", "/", "Accept-Encoding: gzip").header("etag");

        assertThat(tag).startsWith("\"").isNotEqualTo("\"v7\"");
        assertThat(client.ask("PUT", "/", "If-Match: \"v6\", " + tag).status()).isEqualTo(204);
        assertThat(client.ask("GET", "/", "Accept-Encoding: gzip", "If-None-Match: " + tag)
                        .head())
                .contains(" 304 ", "ETag: " + tag);
    }

    @ParameterizedTest
    @CsvSource({
        "/manual, /, /setup/?a=b, /manual/setup/?a=b",
        "/manual, /, https://HOST/setup/, https://HOST/manual/setup/",
        "/manual, /v2, /v2, /manual",
        "/, /v2, /v2/a, /a",
        "/, /v2, /v2//other.example, /other.example",
        "/manual, /v2, /v20/a, /v20/a",
        "/manual, /, /manual/login, /manual/login",
        "/manual, /, /sso/login, /sso/login",
        "/manual, /, setup/, setup/",
        "/manual, /, //other.example/a, //other.example/a",
        "/manual, /, https://other.example/a, https://other.example/a"
    })
    void locationIsMappedBackToThePublicPath(String path, String rewritten, String sent, String received) {
        Handling rewriting =
                Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read("{rewritePath: '" + rewritten + "'}"));
        int replica = responding(_ -> "301 Moved\r\nLocation: " + sent.replace("HOST", RouterFixture.SHOP));
        fixture.serve(
                RouterFixture.claim(RouterFixture.SHOP, path, rewriting, replica),
                RouterFixture.claim(RouterFixture.SHOP, "/sso", Handling.PLAIN));

        assertThat(fixture.connect().ask("GET", path).header("location"))
                .isEqualTo(received.replace("HOST", RouterFixture.SHOP));
    }

    @Test
    void wildcardsAreSpelledOutForRequestsWithCredentials() {
        fixture.rule(
                "{cors: {" + CORS + ", methods: ['*'], headers: ['*'], exposeHeaders: ['*'], maxAgeSeconds: 60}}",
                responding(_ -> "200 OK\r\nX-Total: 3"));
        RawClient client = fixture.connect();

        assertThat(client.ask(
                                "OPTIONS",
                                "/",
                                ORIGIN,
                                "Access-Control-Request-Method: PUT",
                                "Access-Control-Request-Headers: authorization")
                        .head())
                .contains("Allow-Methods: PUT", "Allow-Headers: authorization", "Max-Age: 60\r\n")
                .doesNotContain("*");
        assertThat(client.ask("GET", "/", ORIGIN).header("access-control-expose-headers"))
                .contains("X-Total");
    }

    @Test
    void stickyCookieCrossesSitesOnlyWhereCredentialsMay() {
        int replica = responding(_ -> "200 OK");
        fixture.rule("{sticky: true}", replica);
        assertThat(fixture.connect().ask("GET", "/").header("set-cookie")).contains("SameSite=Lax");

        fixture.rule("{sticky: true, cors: {" + CORS + "}}", replica);
        assertThat(fixture.connect().ask("GET", "/", ORIGIN).header("set-cookie"))
                .contains("SameSite=None", "Secure");
    }
}
