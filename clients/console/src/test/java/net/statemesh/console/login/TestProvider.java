// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;

/** An OpenID provider on loopback that checks the client's secret and PKCE, and issues whichever ID token a test wants. */
final class TestProvider implements AutoCloseable {
    static final String CLIENT = "zone";
    static final String SECRET = "client-secret";

    private record Grant(String challenge, String idToken) {}

    private final ECKey key = newKey();
    private final Map<String, Grant> grants = new ConcurrentHashMap<>();
    private final HttpServer server;

    TestProvider() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::serve);
        server.start();
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Plays the user's visit, and returns the path and query at which the browser comes back. */
    String authorize(String url, Function<JWTClaimsSet.Builder, String> idToken) {
        Map<String, List<String>> query =
                URLUtils.parseParameters(URI.create(url).getRawQuery());
        assertThat(query).containsEntry("redirect_uri", List.of(TestConsole.ORIGIN + OidcSignIn.CALLBACK));
        long now = Instant.now().getEpochSecond();
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .audience(CLIENT)
                .claim("iat", now)
                .claim("exp", now + 300)
                .claim("nonce", query.get("nonce").getFirst());
        String code = UUID.randomUUID().toString();
        grants.put(code, new Grant(query.get("code_challenge").getFirst(), idToken.apply(claims)));
        return OidcSignIn.CALLBACK + "?code=" + code + "&state="
                + query.get("state").getFirst();
    }

    String sign(JWTClaimsSet.Builder claims) {
        return sign(claims, key);
    }

    static String sign(JWTClaimsSet.Builder claims, ECKey signer) {
        try {
            SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims.build());
            token.sign(new ECDSASigner(signer));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, ?> document = switch (exchange.getRequestURI().getPath()) {
                case "/keys" -> new JWKSet(key).toJSONObject();
                case "/token" -> token(exchange);
                default ->
                    Map.of(
                            "issuer", issuer(),
                            "authorization_endpoint", issuer() + "/authorize",
                            "token_endpoint", issuer() + "/token",
                            "jwks_uri", issuer() + "/keys",
                            "subject_types_supported", List.of("public"));
            };
            byte[] body = Json.MAPPER.writeValueAsBytes(document);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(document.containsKey("error") ? 400 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Map<String, String> token(HttpExchange exchange) throws IOException {
        Map<String, List<String>> form =
                URLUtils.parseParameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        Grant grant = grants.remove(form.get("code").getFirst());
        String challenge = CodeChallenge.compute(
                        CodeChallengeMethod.S256,
                        new CodeVerifier(form.get("code_verifier").getFirst()))
                .getValue();
        String credentials = "Basic " + Base64.getEncoder().encodeToString((CLIENT + ":" + SECRET).getBytes(UTF_8));
        return grant != null
                        && grant.challenge.equals(challenge)
                        && credentials.equals(exchange.getRequestHeaders().getFirst("Authorization"))
                ? Map.of("access_token", "unused", "token_type", "Bearer", "id_token", grant.idToken)
                : Map.of("error", "invalid_grant");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
