// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.claims.ClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.machine.BoundedHttpClient;
import org.jspecify.annotations.Nullable;

/**
 * The zone's OpenID provider, for one step of the authorization code flow with PKCE. The Nimbus SDK builds and
 * validates the messages.
 */
final class OidcProvider implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 256 << 10;

    private final BoundedHttpClient http;
    private final String issuer;
    private final ClientID client;
    private final String clientSecret;
    private final URI callback;

    /**
     * @param clientSecret empty for a public client
     * @param authorityPem a CA to trust in addition to the system's, or empty
     */
    OidcProvider(SignInSettings settings, String clientSecret, String authorityPem, URI callback)
            throws IOException, GeneralSecurityException {
        this.issuer = settings.text(SignInSetting.OIDC_ISSUER);
        this.client = new ClientID(settings.text(SignInSetting.OIDC_CLIENT_ID));
        this.clientSecret = clientSecret;
        this.callback = callback;
        SSLContext tls = authorityPem.isEmpty() ? SSLContext.getDefault() : ClientTls.besidePlatform(authorityPem);
        this.http = new BoundedHttpClient(options -> options.sslContext(tls));
    }

    URI authorizationUrl(String state, String nonce, String verifier) throws IOException, ParseException {
        return new AuthenticationRequest.Builder(
                        ResponseType.CODE, new Scope("openid", "email", "profile"), client, callback)
                .endpointURI(secure(metadata().getAuthorizationEndpointURI()))
                .state(new State(state))
                .nonce(new Nonce(nonce))
                .codeChallenge(new CodeVerifier(verifier), CodeChallengeMethod.S256)
                .build()
                .toURI();
    }

    ClaimsSet redeem(String code, String nonce, String verifier) throws IOException, ParseException {
        OIDCProviderMetadata provider = metadata();
        var grant = new AuthorizationCodeGrant(new AuthorizationCode(code), callback, new CodeVerifier(verifier));
        TokenResponse response =
                OIDCTokenResponseParser.parse(send(tokenRequest(provider, grant).toHTTPRequest()));
        if (!(response instanceof OIDCTokenResponse tokens)
                || tokens.getOIDCTokens().getIDToken() == null) {
            throw refused(
                    response.indicatesSuccess()
                            ? "it returned no ID token"
                            : "it returned the error "
                                    + response.toErrorResponse()
                                            .getErrorObject()
                                            .getCode());
        }
        IDTokenClaimsSet claims = validate(provider, tokens.getOIDCTokens().getIDToken(), nonce);
        return claims.getClaim("email") != null || provider.getUserInfoEndpointURI() == null
                ? claims
                : userInfo(provider, tokens.getOIDCTokens().getAccessToken(), claims);
    }

    private TokenRequest tokenRequest(OIDCProviderMetadata provider, AuthorizationCodeGrant grant) throws IOException {
        URI endpoint = secure(provider.getTokenEndpointURI());
        if (clientSecret.isEmpty()) {
            return new TokenRequest.Builder(endpoint, client, grant).build();
        }
        List<ClientAuthenticationMethod> methods = provider.getTokenEndpointAuthMethods();
        Secret secret = new Secret(clientSecret);
        boolean basic = methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC);
        return new TokenRequest.Builder(
                        endpoint,
                        basic ? new ClientSecretBasic(client, secret) : new ClientSecretPost(client, secret),
                        grant)
                .build();
    }

    /** Accepts only the provider's asymmetric signatures. */
    private IDTokenClaimsSet validate(OIDCProviderMetadata provider, JWT token, String nonce) throws IOException {
        try {
            JWKSet keys = JWKSet.parse(get(secure(provider.getJWKSetURI())));
            var selector = new JWSVerificationKeySelector<>(JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(keys));
            return new IDTokenValidator(provider.getIssuer(), client, selector, null).validate(token, new Nonce(nonce));
        } catch (BadJOSEException | JOSEException | java.text.ParseException e) {
            throw refused("its ID token is invalid: " + e.getMessage());
        }
    }

    /** Providers may leave the email address out of the ID token (OpenID Connect Core, 5.4). */
    private ClaimsSet userInfo(OIDCProviderMetadata provider, AccessToken token, IDTokenClaimsSet identity)
            throws IOException, ParseException {
        UserInfoResponse response = UserInfoResponse.parse(
                send(new UserInfoRequest(secure(provider.getUserInfoEndpointURI()), token).toHTTPRequest()));
        return Optional.of(response)
                .filter(UserInfoResponse::indicatesSuccess)
                .map(success -> success.toSuccessResponse().getUserInfo())
                .filter(info -> info.getSubject().equals(identity.getSubject()))
                .map(ClaimsSet.class::cast)
                .orElse(identity);
    }

    private OIDCProviderMetadata metadata() throws IOException, ParseException {
        OIDCProviderMetadata found = OIDCProviderMetadata.parse(
                get(URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration")));
        if (!found.getIssuer().getValue().equals(issuer)) {
            throw new IOException("the provider calls itself " + found.getIssuer() + ", but oidcIssuer is " + issuer);
        }
        return found;
    }

    /** Allows plain HTTP only at the host and port of an HTTP issuer, which the settings restrict to loopback. */
    private URI secure(@Nullable URI endpoint) throws IOException {
        URI own = URI.create(issuer);
        if (endpoint == null
                || !("https".equals(endpoint.getScheme())
                        || (own.getScheme().equals(endpoint.getScheme())
                                && own.getAuthority().equals(endpoint.getAuthority())))) {
            throw new IOException("the provider's endpoint " + endpoint + " is missing or does not use HTTPS");
        }
        return endpoint;
    }

    private String get(URI url) throws IOException {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (!response.indicatesSuccess()) {
            throw new IOException(url + " returned status " + response.getStatusCode());
        }
        return response.getBody();
    }

    /** The SDK's own transport limits neither the size nor the total time of a response. */
    private HTTPResponse send(HTTPRequest request) throws IOException {
        HttpRequest.Builder outgoing = HttpRequest.newBuilder(request.getURI())
                .method(
                        request.getMethod().name(),
                        HttpRequest.BodyPublishers.ofString(Objects.toString(request.getBody(), "")));
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> outgoing.header(name, value)));
        try {
            HttpResponse<String> incoming = http.send(
                    outgoing.build(),
                    HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_RESPONSE_BYTES),
                    TIMEOUT);
            HTTPResponse response = new HTTPResponse(incoming.statusCode());
            incoming.headers().firstValue("Content-Type").ifPresent(type -> response.setHeader("Content-Type", type));
            response.setBody(incoming.body());
            return response;
        } catch (IOException e) {
            throw new IOException(request.getURI() + " does not respond: " + e.getCause(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was interrupted");
        }
    }

    static StateMeshException refused(String problem) {
        return LoginErrors.error(
                LoginErrors.REFUSED, "The provider's response was not accepted: " + problem + ".", "sign in again");
    }

    @Override
    public void close() {
        http.close();
    }
}
