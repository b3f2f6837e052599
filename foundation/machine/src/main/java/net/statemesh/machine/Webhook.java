// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.stream.Stream;

/** A URL that another party has named, and that this machine may call. It may hold a secret, so no message repeats it. */
public final class Webhook {
    public static final int MAX_URL_LENGTH = 2000;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_PORT = 65_535;
    private static final String NOT_ALLOWED = "Its scheme or address is not allowed.";

    private final URI uri;

    private Webhook(URI uri) {
        this.uri = uri;
    }

    /**
     * Throws an IllegalArgumentException unless all addresses of the host are allowed. Check before each call. A name
     * that then switches to a private server fails TLS verification there.
     *
     * @param allowsPrivate whether plain HTTP and private addresses are allowed
     */
    public static Webhook checked(String url, boolean allowsPrivate) {
        URI uri = parse(url, allowsPrivate);
        try {
            if (Stream.of(InetAddress.getAllByName(uri.getHost()))
                    .allMatch(address -> AddressScope.of(address).isAllowed(allowsPrivate))) {
                return new Webhook(uri);
            }
            throw new IllegalArgumentException(NOT_ALLOWED);
        } catch (UnknownHostException _) {
            throw new IllegalArgumentException("Its host name does not resolve.");
        }
    }

    /** Checks only the form, and resolves no name. */
    public static URI parse(String url, boolean allowsHttp) {
        try {
            URI uri = new URI(url);
            if (url.length() <= MAX_URL_LENGTH
                    && ("https".equals(uri.getScheme()) || (allowsHttp && "http".equals(uri.getScheme())))
                    && uri.getHost() != null
                    && uri.getPort() <= MAX_PORT
                    && uri.getUserInfo() == null) {
                return uri;
            }
            throw new IllegalArgumentException(NOT_ALLOWED);
        } catch (URISyntaxException _) {
            throw new IllegalArgumentException("It is not a URL.");
        }
    }

    /** Returns the line of an error that says what is accepted. */
    public static String accepted(boolean allowsPrivate) {
        return "accepted: " + (allowsPrivate ? "an HTTP or HTTPS URL" : "an HTTPS URL of a public host")
                + ", without a user name, of up to " + MAX_URL_LENGTH + " characters";
    }

    public URI uri() {
        return uri;
    }

    /** Returns the status. It follows no redirect, and reads no body. */
    public int post(String json) throws IOException, InterruptedException {
        return postUnchecked(uri, json);
    }

    /** Like {@link #post}, for a URL that this machine's own operator has named. */
    public static int postUnchecked(URI uri, String json) throws IOException, InterruptedException {
        try (BoundedHttpClient http = new BoundedHttpClient(options -> options.connectTimeout(TIMEOUT))) {
            HttpResponse<InputStream> response = http.streaming()
                    .send(
                            HttpRequest.newBuilder(uri)
                                    .timeout(TIMEOUT)
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString(json))
                                    .build(),
                            HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            return response.statusCode();
        }
    }
}
