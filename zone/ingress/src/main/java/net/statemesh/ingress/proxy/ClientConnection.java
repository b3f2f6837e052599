// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.route.AddressRange;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.route.HostRoutes;
import net.statemesh.ingress.rules.ClientAuthority;

/**
 * The state shared by all requests of one client connection. Confined to its event loop. Certificate checks are cached
 * for the connection.
 */
final class ClientConnection {
    private static final int ANNOUNCED_SECONDS = 86_400;
    /** Bounds the cache of verified subjects, since rules can change during a connection. */
    private static final int MAX_AUTHORITIES = 8;

    private final InetAddress ip;
    private final byte[] address;
    private final boolean secure;
    private final byte[] headers;
    private final byte[] defaultPort;
    private String askingHost = "";
    private List<X509Certificate> certificates = List.of();
    private Map<ClientAuthority, Optional<String>> subjects = Map.of();
    private String announcement = "";
    private boolean resetsStreams;

    ClientConnection(InetSocketAddress client, boolean secure) {
        this.secure = secure;
        ip = plain(client.getAddress());
        address = Ascii.bytes(ip.getHostAddress());
        headers = Ascii.bytes("X-Forwarded-For: " + ip.getHostAddress() + "\r\nX-Forwarded-Proto: "
                + (secure ? "https" : "http") + "\r\n");
        defaultPort = Ascii.bytes(secure ? "443" : "80");
    }

    /** Converts an IPv4-mapped address of a dual-stack socket to IPv4. */
    private static InetAddress plain(InetAddress address) {
        try {
            return InetAddress.getByAddress(address.getAddress());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an address of an impossible length", e);
        }
    }

    /** Returns this connection or, if the peer is a trusted proxy, a copy with the client address that it reports. */
    ClientConnection clientOf(RequestHead request, List<AddressRange> trustedProxies) {
        if (trustedProxies.isEmpty() || !AddressRange.anyHas(trustedProxies, ip)) {
            return this;
        }
        InetAddress reported = ForwardedFor.client(request.value("x-forwarded-for"), ip, trustedProxies);
        ClientConnection client = new ClientConnection(new InetSocketAddress(reported, 0), secure);
        client.askingHost = askingHost;
        client.certificates = certificates;
        client.subjects = subjects;
        return client;
    }

    InetAddress ip() {
        return ip;
    }

    /** The address as text, for the access log. */
    byte[] address() {
        return address;
    }

    /** {@code X-Forwarded-For} and {@code -Proto}. */
    byte[] headers() {
        return headers;
    }

    byte[] defaultPort() {
        return defaultPort;
    }

    /** Records the possibly empty certificate chain that the client presented for a host. */
    void setClientCertificates(String host, List<X509Certificate> chain) {
        askingHost = host;
        certificates = chain;
        subjects = new HashMap<>();
    }

    /** Whether the TLS handshake requested no certificate for this host, so the client must reconnect. */
    boolean wasNotAskedForACertificate(HostRoutes host) {
        return secure && !askingHost.equals(host.host());
    }

    Optional<String> subjectBy(ClientAuthority authority) {
        if (certificates.isEmpty()) {
            return Optional.empty();
        }
        if (subjects.size() > MAX_AUTHORITIES) {
            subjects.clear();
        }
        return subjects.computeIfAbsent(authority, _ -> authority.subjectOf(certificates));
    }

    void noteReset() {
        resetsStreams = true;
    }

    boolean resetsStreams() {
        return resetsStreams;
    }

    void announceHttp3(int port) {
        announcement = "Alt-Svc: h3=\":" + port + "\"; ma=" + ANNOUNCED_SECONDS + "\r\n";
    }

    /** Returns the {@code Alt-Svc} line once, and then an empty string. */
    String takeAnnouncement() {
        String line = announcement;
        announcement = "";
        return line;
    }
}
