// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Calls the API of a zone's console. It opens its own socket, because names below {@code localhost} must reach this
 * machine even if the system's resolver does not know them (RFC 6761, 6.3). Each call blocks on a new connection. The
 * caller must encode the path.
 *
 * @param authorityPem a CA to trust in addition to the system's
 */
public record ConsoleClient(URI url, Optional<String> authorityPem) {
    private static final int CONNECT_MILLIS = 10_000;
    private static final int RESPONSE_MILLIS = 40_000;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final int HTTPS_PORT = 443;
    private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.[01] (\\d{3}).*?\r\n\r\n(.*)", Pattern.DOTALL);
    private static final Pattern CODE = Pattern.compile("SM-[A-Z]+-\\d{3}");

    /** Returns the client of the console of the zone that an API server belongs to. */
    public static ConsoleClient of(ApiClient api, Optional<String> authorityPem) {
        return new ConsoleClient(URI.create(ConsoleNames.url(UserObjects.zone(api))), authorityPem);
    }

    /**
     * Returns the response's JSON, or a missing node for an empty body. Every failure is a {@link StateMeshException}.
     */
    public JsonNode call(String method, String path, @Nullable String token, JsonNode body) {
        byte[] content = body.toString().getBytes(UTF_8);
        String head = method + " " + path + " HTTP/1.1\r\nHost: " + url.getAuthority()
                + (token == null ? "" : "\r\nAuthorization: Bearer " + token)
                + "\r\nContent-Type: application/json\r\nContent-Length: " + content.length
                + "\r\nConnection: close\r\n\r\n";
        try (Socket plain = new Socket();
                SSLSocket socket = connect(plain)) {
            socket.getOutputStream().write(head.getBytes(UTF_8));
            socket.getOutputStream().write(content);
            return document(new String(socket.getInputStream().readNBytes(MAX_RESPONSE_BYTES), UTF_8));
        } catch (SSLHandshakeException | GeneralSecurityException e) {
            throw new StateMeshException(
                    ClientErrors.TLS,
                    "The certificate of " + url + " cannot be verified.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("if the zone has its own CA, get its ca.crt from the administrator: statemesh login " + url
                            + " --ca FILE"),
                    e);
        } catch (IOException e) {
            throw unreachable(e.toString());
        }
    }

    public JsonNode call(String method, String path, @Nullable String token) {
        return call(method, path, token, MissingNode.getInstance());
    }

    private SSLSocket connect(Socket plain) throws IOException, GeneralSecurityException {
        int port = url.getPort() < 0 ? HTTPS_PORT : url.getPort();
        plain.connect(
                url.getHost().endsWith(".localhost")
                        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
                        : new InetSocketAddress(url.getHost(), port),
                CONNECT_MILLIS);
        plain.setSoTimeout(RESPONSE_MILLIS);
        SSLSocket socket = (SSLSocket) ClientTls.besidePlatform(authorityPem.orElse(null))
                .getSocketFactory()
                .createSocket(plain, url.getHost(), port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private JsonNode document(String response) {
        Matcher parts = RESPONSE.matcher(response);
        if (!parts.matches()) {
            throw unreachable("its response is not HTTP");
        }
        int status = Integer.parseInt(parts.group(1));
        JsonNode document;
        try {
            document = Json.standard().readTree(parts.group(2));
        } catch (IOException _) {
            throw unreachable("it returned status " + status + " without JSON");
        }
        if (status / 100 == 2) {
            return document;
        }
        String code = document.path("code").asText();
        if (!CODE.matcher(code).matches() || status == 502 || status == 404) {
            throw unreachable("it returned status " + status);
        }
        ErrorKind kind = status == 401 || status == 403
                ? ErrorKind.NOT_AUTHORISED
                : status < 500 && status != 429 ? ErrorKind.USER : ErrorKind.PLATFORM;
        throw new StateMeshException(
                new ErrorCode(code, kind),
                printable(document.path("message")),
                document.path("evidence")
                        .valueStream()
                        .map(ConsoleClient::printable)
                        .toList(),
                document.path("next")
                        .valueStream()
                        .map(ConsoleClient::printable)
                        .toList());
    }

    private static String printable(JsonNode text) {
        return text.asText().replaceAll("\\p{Cc}", " ");
    }

    private StateMeshException unreachable(String evidence) {
        return new StateMeshException(
                ClientErrors.UNREACHABLE,
                "No StateMesh console responds at " + url + ".",
                List.of(evidence),
                List.of(
                        "check the address, which has the form https://console.ZONE.DOMAIN",
                        "as the zone administrator: statemesh status"));
    }
}
