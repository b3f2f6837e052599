// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.URI;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Retry;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.CertificateRequest;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.EdgeProfile;
import net.statemesh.join.protocol.EnrollmentEndpoint;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.SignedRequest;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.Tls;

/** Calls the enrollment service on the first control machine that is available. It trusts only the zone's CA. */
public final class EnrollmentClient {
    /** Well below the five minutes by which certificates are backdated. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(2);

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int READ_TIMEOUT_MILLIS = 60_000;
    private static final int MAX_ATTEMPTS = 4;
    private static final String SET_CLOCK =
            "synchronize this machine's clock, then run the command again: timedatectl set-ntp true";

    private final List<URI> servers;
    private final List<X509Certificate> authorities;
    private final InstantSource clock;

    public EnrollmentClient(List<URI> servers, X509Certificate authority, InstantSource clock) {
        this(servers, List.of(authority), clock);
    }

    public EnrollmentClient(List<URI> servers, List<X509Certificate> authorities, InstantSource clock) {
        this.servers = List.copyOf(servers);
        this.authorities = List.copyOf(authorities);
        this.clock = clock;
    }

    /**
     * Downloads the CAs that the registry names, and returns a client that trusts only them. The download is not
     * authenticated, so nothing else of it is used.
     */
    public static EnrollmentClient discover(EnrollmentEndpoint endpoint, InstantSource clock) {
        List<String> evidence = new ArrayList<>();
        for (URI server : endpoint.servers()) {
            try {
                String response = postUntilAnswered(
                        server.resolve(Messages.Inquiry.PATH),
                        Tls.unverifiedTrust(_ -> {}),
                        EnrollmentJson.write(Messages.Inquiry.ANONYMOUS));
                byte[] pem = EnrollmentJson.read(response, Messages.Terms.class)
                        .authorities()
                        .getBytes(UTF_8);
                List<X509Certificate> named =
                        CertificateFactory.getInstance("X.509")
                                .generateCertificates(new ByteArrayInputStream(pem))
                                .stream()
                                .map(X509Certificate.class::cast)
                                .filter(endpoint::names)
                                .toList();
                if (!named.isEmpty()) {
                    return new EnrollmentClient(
                            Stream.concat(Stream.of(server), endpoint.servers().stream())
                                    .distinct()
                                    .toList(),
                            named,
                            clock);
                }
                evidence.add(server + ": its CA is not the one that the chain names");
            } catch (IOException | CertificateException | StateMeshException e) {
                evidence.add(server + ": "
                        + String.valueOf(rootCause(e).getMessage()).replaceAll("\\p{C}", " "));
            }
        }
        throw new StateMeshException(
                EnrollmentErrors.UNAVAILABLE,
                "no enrollment service with the zone's identity is available from this machine.",
                evidence,
                List.of("allow outgoing connections to those addresses, then run the command again"));
    }

    /** Fails unless the zone would accept the invitation and both clocks agree. */
    public ZoneProfile check(Messages.Check request) {
        Messages.Checked checked = call(Messages.Check.PATH, _ -> request, Messages.Checked.class);
        requireSameTime(checked.time());
        return checked.zone();
    }

    /** Also fails unless both clocks agree. */
    public Messages.Terms terms(Messages.Inquiry request) {
        Messages.Terms terms = call(Messages.Inquiry.PATH, _ -> request, Messages.Terms.class);
        requireSameTime(terms.time());
        return terms;
    }

    public Messages.Invited apply(Messages.Apply request, SigningKey nodeKey) {
        return callSigned(Messages.Apply.PATH, request, nodeKey, Messages.Invited.class);
    }

    private void requireSameTime(Instant ofZone) {
        Duration skew = Duration.between(ofZone, clock.instant());
        if (skew.abs().compareTo(MAX_CLOCK_SKEW) > 0) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.WRONG_CLOCK,
                    "this machine's clock is " + skew.abs().toSeconds() + " s "
                            + (skew.isNegative() ? "behind" : "ahead of") + " the zone's; at most "
                            + MAX_CLOCK_SKEW.toSeconds() + " s are accepted.",
                    SET_CLOCK);
        }
    }

    public Messages.Enrolled enroll(Messages.Enroll request, SigningKey nodeKey) {
        return callSigned(Messages.Enroll.PATH, request, nodeKey, Messages.Enrolled.class);
    }

    public Messages.Enrolled renew(Messages.Renew request, SigningKey nodeKey) {
        return callSigned(Messages.Renew.PATH, request, nodeKey, Messages.Enrolled.class);
    }

    Messages.Trusted trust(Messages.Trust request, SigningKey nodeKey) {
        return callSigned(Messages.Trust.PATH, request, nodeKey, Messages.Trusted.class);
    }

    public void leave(Messages.Leave request, SigningKey nodeKey) {
        callSigned(Messages.Leave.PATH, request, nodeKey, Messages.Leave.class);
    }

    public void setWebhook(NodeAssignment grant, String url, SigningKey nodeKey) {
        callSigned(
                Messages.Alerts.PATH,
                new Messages.Alerts(grant.name(), grant.id(), url),
                nodeKey,
                Messages.Alerts.class);
    }

    public UpgradeReport.Response report(UpgradeReport report, SigningKey nodeKey) {
        return callSigned(UpgradeReport.PATH, report, nodeKey, UpgradeReport.Response.class);
    }

    public EdgeProfile edgeProfile(NodeAssignment grant, SigningKey nodeKey) {
        return callSigned(
                Messages.Edge.PROFILE_PATH, new Messages.Edge(grant.name(), grant.id()), nodeKey, EdgeProfile.class);
    }

    public void publishEdge(NodeAssignment grant, SigningKey nodeKey) {
        callSigned(
                Messages.Edge.PUBLISH_PATH, new Messages.Edge(grant.name(), grant.id()), nodeKey, Messages.Edge.class);
    }

    /** Generates a key, and has the zone's public CA certify it for an edge machine's router. */
    public Identity issueHost(NodeAssignment grant, AlternativeNames names, SigningKey nodeKey) {
        KeyPair keys = CertificateAuthority.generateKeys(new SecureRandom());
        Messages.SignHost request = new Messages.SignHost(
                grant.name(), grant.id(), CertificateRequest.create(keys, new Subject(grant.name()), names));
        Messages.SignedHost signed = callSigned(Messages.SignHost.PATH, request, nodeKey, Messages.SignedHost.class);
        return Identity.parse(signed.certificate(), PemFiles.text(keys.getPrivate()))
                .orElseThrow(() -> EnrollmentErrors.error(
                        EnrollmentErrors.UNAVAILABLE, "the zone has returned an invalid certificate."));
    }

    private <T> T callSigned(String path, Record request, SigningKey nodeKey, Class<T> type) {
        return call(path, authority -> SignedRequest.of(request, path, authority, nodeKey), type);
    }

    private <T> T call(String path, Function<X509Certificate, Record> request, Class<T> type) {
        List<String> evidence = new ArrayList<>();
        boolean outsideValidity = false;
        for (URI server : servers) {
            try {
                return EnrollmentJson.read(postWithEitherAuthority(server.resolve(path), request), type);
            } catch (IOException e) {
                Throwable cause = rootCause(e);
                outsideValidity |= cause instanceof CertificateExpiredException
                        || cause instanceof CertificateNotYetValidException;
                evidence.add("TCP port " + server.getPort() + " of " + server.getHost() + ": "
                        + (e instanceof SSLHandshakeException && !wasClosedByServer(e)
                                ? "the server was not verified with the zone's CA: "
                                : "")
                        + cause.getMessage());
            }
        }
        if (outsideValidity) {
            throw new StateMeshException(
                    EnrollmentErrors.WRONG_CLOCK,
                    "this machine's clock shows " + clock.instant().truncatedTo(ChronoUnit.SECONDS)
                            + ", when the zone's certificate is not valid.",
                    evidence,
                    List.of(SET_CLOCK));
        }
        throw new StateMeshException(
                EnrollmentErrors.UNAVAILABLE,
                "the zone's enrollment service is not available from this machine.",
                evidence,
                List.of(
                        "allow connections to that port in the firewalls of both machines, then run the command again",
                        "on a control machine: statemesh host status",
                        "if the zone has rotated its CA, use a new invitation, or on an enrolled machine: statemesh node trust FILE"));
    }

    /** A request is signed for the CA of its server, which during a rotation can be the old or the new one. */
    private String postWithEitherAuthority(URI url, Function<X509Certificate, Record> request) throws IOException {
        IOException failure = new IOException("this machine trusts no CA");
        for (X509Certificate authority : authorities) {
            try {
                return postUntilAnswered(
                        url, Tls.trust(List.of(authority)), EnrollmentJson.write(request.apply(authority)));
            } catch (SSLHandshakeException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /**
     * The server closes a connection whose request takes too long, as the first TLS handshake of a slow machine can.
     * The next handshake finds the cryptography loaded, and every operation can be repeated.
     */
    private static String postUntilAnswered(URI url, TrustManager trust, String request) throws IOException {
        return new Retry(MAX_ATTEMPTS, e -> e instanceof IOException failure && wasClosedByServer(failure))
                .call(() -> post(url, trust, request));
    }

    /** The subclasses of SocketException report that no connection was established. */
    private static boolean wasClosedByServer(IOException failure) {
        Throwable cause = rootCause(failure);
        return cause instanceof EOFException
                || cause.getClass() == SocketException.class
                || Stream.of(cause.getSuppressed()).anyMatch(SocketException.class::isInstance);
    }

    private static String post(URI url, TrustManager trust, String request) throws IOException {
        try (HttpCall call = new HttpCall(url, Proxy.NO_PROXY, CONNECT_TIMEOUT_MILLIS, READ_TIMEOUT_MILLIS)) {
            call.tls(Tls.context("TLSv1.3", null, trust).getSocketFactory())
                    .withoutRedirects()
                    .postJson(request.getBytes(UTF_8));
            String response = call.text(EnrollmentJson.MAX_MESSAGE_BYTES);
            if (call.status() == HttpURLConnection.HTTP_OK) {
                return response;
            }
            Messages.Failure failure = EnrollmentJson.read(response, Messages.Failure.class);
            if (failure.error().kind() == ErrorKind.PLATFORM) {
                throw new IOException(failure.message());
            }
            throw new StateMeshException(failure.error(), failure.message(), List.of(), failure.next());
        }
    }

    private static Throwable rootCause(Throwable failure) {
        return failure.getCause() == null ? failure : rootCause(failure.getCause());
    }
}
