// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.TrustTier;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.CertificateRequest;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.machine.AtomicFile;

/**
 * The grant and the credentials of an enrolled machine. The TLS key stays the same across renewals, so a reader never
 * sees a certificate with the wrong key.
 */
public record NodeFolder(Path path) {
    /** The port of the API servers, and of the {@link ApiBalancer} on each node's loopback interface. */
    public static final int API_PORT = 6443;

    private static final int FORMAT = 1;

    /** The content of {@code enrollment.json}. */
    public record State(int format, ZoneProfile zone, NodeAssignment grant) {}

    public Path authority() {
        return path.resolve("ca.crt");
    }

    public Path key() {
        return path.resolve("tls.key");
    }

    public Path clientCertificate() {
        return path.resolve("client.crt");
    }

    public Path servingCertificate() {
        return path.resolve("serving.crt");
    }

    public Path settings() {
        return path.resolve(OperatorSettings.FILE);
    }

    public Path kubeconfig() {
        return path.resolve("kubeconfig");
    }

    /** Empty until the machine has enrolled. */
    public Optional<State> state() throws IOException {
        if (!Files.exists(stateFile())) {
            return Optional.empty();
        }
        String text = Files.readString(stateFile());
        try {
            State state = EnrollmentJson.read(text, State.class);
            if (state.format() != FORMAT) {
                throw new IOException("it has format " + state.format() + ", and this version reads format " + FORMAT);
            }
            return Optional.of(state);
        } catch (IOException e) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.INVALID,
                    stateFile() + " cannot be used: " + e.getMessage() + ".",
                    "delete it, and join again with the same invitation");
        }
    }

    /** Returns the signing request for the TLS key, and creates both on the first call. */
    public String certificateRequest() throws IOException {
        Path request = path.resolve("tls.csr");
        if (!Files.exists(request) || !Files.exists(key())) {
            Files.deleteIfExists(request);
            KeyPair keys = CertificateAuthority.generateKeys(new SecureRandom());
            PemFiles.writeKey(key(), keys.getPrivate());
            write(request, CertificateRequest.create(keys, new Subject("node"), AlternativeNames.NONE));
        }
        return Files.readString(request);
    }

    public void trust(X509Certificate zoneAuthority) throws IOException {
        trust(List.of(zoneAuthority));
    }

    public void trust(List<X509Certificate> zoneAuthorities) throws IOException {
        PemFiles.publishCertificates(authority(), zoneAuthorities);
        write(kubeconfig(), """
                apiVersion: v1
                kind: Config
                clusters: [{name: zone, cluster: {server: "https://127.0.0.1:%s", certificate-authority: "%s"}}]
                users: [{name: node, user: {client-certificate: "%s", client-key: "%s"}}]
                contexts: [{name: zone, context: {cluster: zone, user: node}}]
                current-context: zone
                """.formatted(API_PORT, authority(), clientCertificate(), key()));
    }

    /**
     * Stores a response. New certificates make clients reconnect, so both are replaced only if the grant or its tier
     * has changed, or if either is damaged or two thirds expired.
     */
    public State store(Messages.Enrolled enrolled, Instant now) throws IOException {
        return store(enrolled, now, false);
    }

    State store(Messages.Enrolled enrolled, Instant now, boolean replaces) throws IOException {
        State state = new State(FORMAT, enrolled.zone(), enrolled.grant());
        Optional<State> before = state();
        boolean sameGrant = before.map(State::grant).equals(Optional.of(state.grant()));
        if (replaces
                || !sameGrant
                || !isFresh(servingCertificate(), now)
                || !isFresh(clientCertificate(), now)
                || isUnvouched(Files.readString(clientCertificate())) != isUnvouched(enrolled.clientCertificate())) {
            write(servingCertificate(), enrolled.servingCertificate());
            write(clientCertificate(), enrolled.clientCertificate());
        }
        if (!before.equals(Optional.of(state))) {
            write(stateFile(), EnrollmentJson.write(state) + "\n");
        }
        return state;
    }

    private static boolean isUnvouched(String certificate) throws IOException {
        try {
            return PemFiles.parseCertificates(certificate.getBytes(StandardCharsets.US_ASCII)).stream()
                    .anyMatch(each ->
                            each.getSubjectX500Principal().getName().contains("O=" + TrustTier.UNVOUCHED_GROUP));
        } catch (GeneralSecurityException e) {
            throw new IOException("the zone has sent an invalid certificate", e);
        }
    }

    /** Asks the zone for its profile and for new certificates, and {@linkplain #store stores} them. */
    public State renew(State state, SigningKey nodeKey) throws IOException {

        return store(client(state.zone()).renew(renewal(state), nodeKey), Instant.now());
    }

    Messages.Renew renewal(State state) throws IOException {
        return new Messages.Renew(state.grant().name(), state.grant().id(), certificateRequest());
    }

    /** A client for the zone's control machines, in random order to spread the load. */
    public EnrollmentClient client(ZoneProfile zone) {
        return client(zone, PemFiles.readCertificates(authority()));
    }

    static EnrollmentClient client(ZoneProfile zone, List<X509Certificate> authorities) {
        List<URI> servers = zone.controlMachines().stream()
                .map(ZoneProfile.Control::enrollmentUrl)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(servers);
        return new EnrollmentClient(servers, authorities, Clock.systemUTC());
    }

    private boolean isFresh(Path certificate, Instant now) {
        try {
            return !Identity.load(certificate, key()).expiresSoon(now);
        } catch (StateMeshException _) {
            return false;
        }
    }

    private Path stateFile() {
        return path.resolve("enrollment.json");
    }

    private static void write(Path file, String text) throws IOException {
        AtomicFile.write(file, text.getBytes(UTF_8), AtomicFile.OWNER_ONLY);
    }
}
