// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.url;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * One HTTPS request to an application's public name. Names below {@code localhost} always resolve to loopback (RFC
 * 6761, 6.3).
 */
public final class PublicRequest {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int MAX_BYTES = 16 << 10;
    private static final int CHUNK_BYTES = 4 << 10;
    private static final int HTTPS_PORT = 443;
    private static final String LOCAL = ".localhost";

    private final SSLContext tls;
    private final URI url;
    private final Names names;

    /** The router's certificate comes from a CA that is not trusted here, such as a staging CA. */
    public static final class UnknownAuthority extends IOException {
        private static final long serialVersionUID = 1;

        UnknownAuthority(SSLHandshakeException cause) {
            super(cause.getMessage(), cause);
        }
    }

    interface Names {
        InetAddress address(String host) throws UnknownHostException;
    }

    /** Creates a request. {@code tls} must trust the CA of the router's certificates. */
    public PublicRequest(SSLContext tls, URI url) {
        this(tls, url, InetAddress::getByName);
    }

    /** Creates a request to the router on this machine, regardless of DNS. */
    public static PublicRequest local(SSLContext tls, URI url) {
        return new PublicRequest(tls, url, _ -> InetAddress.getLoopbackAddress());
    }

    PublicRequest(SSLContext tls, URI url, Names names) {
        this.tls = tls;
        this.url = url;
        this.names = names;
    }

    /**
     * Sends the request. Throws {@link UnknownHostException} if the name does not resolve, and {@link IOException} if
     * there is no HTTP response.
     */
    public PublicAnswer send() throws IOException {
        int port = url.getPort() < 0 ? HTTPS_PORT : url.getPort();
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(address(), port), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, url.getHost(), port, true)) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
                socket.getOutputStream().write(request().getBytes(StandardCharsets.US_ASCII));
                return PublicAnswer.parse(start(socket.getInputStream()));
            } catch (SSLHandshakeException e) {
                throw Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                                .anyMatch(CertPathBuilderException.class::isInstance)
                        ? new UnknownAuthority(e)
                        : e;
            } catch (IllegalArgumentException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }

    private InetAddress address() throws IOException {
        return url.getHost().endsWith(LOCAL) ? InetAddress.getLoopbackAddress() : names.address(url.getHost());
    }

    private String request() {
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        return "GET " + path + " HTTP/1.1\r\nHost: " + url.getAuthority()
                + "\r\nAccept: application/json\r\nUser-Agent: statemesh\r\nConnection: close\r\n\r\n";
    }

    /** Reads only until it is clear who responded, because an application's body may never end. */
    private static String start(InputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        byte[] chunk = new byte[CHUNK_BYTES];
        int length = in.read(chunk);
        while (length >= 0) {
            text.append(new String(chunk, 0, length, StandardCharsets.ISO_8859_1));
            if (text.length() >= MAX_BYTES || PublicAnswer.isEnough(text)) {
                break;
            }
            length = in.read(chunk);
        }
        return text.toString();
    }
}
