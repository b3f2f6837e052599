// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.Messages;

/** Changes the zone CAs that an enrolled machine trusts. Every step can be repeated after an interruption. */
public record NodeTrust(NodeFolder folder) {
    private static final int MAX_KNOWN = 100;

    /** Restarts the services that read the zone's keys only at their start. */
    @FunctionalInterface
    public interface Restart {
        void run(NodeFolder.State state, boolean hasAdded, boolean hasRemoved) throws IOException;
    }

    /** Takes the CAs that the zone names for this machine, and confirms them when its services use them. */
    public void follow(NodeFolder.State state, SigningKey nodeKey, Restart restart) throws IOException {
        List<X509Certificate> wanted = report(state, nodeKey);
        if (wanted.isEmpty() && Files.notExists(previous())) {
            return;
        }
        NodeFolder.State renewed = replace(state, nodeKey, wanted.isEmpty() ? trusted() : wanted);
        List<X509Certificate> before = PemFiles.readCertificates(previous());
        restart.run(renewed, !before.containsAll(trusted()), !trusted().containsAll(before));
        Files.delete(previous());
        report(renewed, nodeKey);
    }

    /** Changes nothing unless a control machine with one of these CAs renews the certificates. New certificates make all clients reconnect. */
    public NodeFolder.State replace(NodeFolder.State state, SigningKey nodeKey, List<X509Certificate> authorities)
            throws IOException {
        Messages.Enrolled renewed = NodeFolder.client(state.zone(), authorities).renew(folder.renewal(state), nodeKey);
        if (Files.notExists(previous())) {
            PemFiles.writeCertificates(previous(), trusted());
        }
        PemFiles.writeCertificates(history(), known());
        folder.trust(authorities);
        return folder.store(renewed, Instant.now(), true);
    }

    /** Returns the CAs with which to use an invitation, or none if it is from another zone. An old invitation does not bring back a retired CA. */
    public List<X509Certificate> forInvitation(List<X509Certificate> invited) throws IOException {
        if (Files.notExists(folder.authority())) {
            return invited;
        }
        if (Collections.disjoint(known(), invited)) {
            return List.of();
        }
        return folder.state().isPresent() ? trusted() : invited;
    }

    private List<X509Certificate> report(NodeFolder.State state, SigningKey nodeKey) throws IOException {
        boolean isApplied = Files.notExists(previous())
                && Identity.load(folder.clientCertificate(), folder.key())
                        .isIssuedBy(trusted().getLast());
        Messages.Trust request = new Messages.Trust(
                state.grant().name(),
                state.grant().id(),
                isApplied ? Messages.Trust.digestOf(PemFiles.text(trusted())) : "");
        try {
            return PemFiles.parseCertificates(folder.client(state.zone())
                    .trust(request, nodeKey)
                    .authorities()
                    .getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IOException("the zone has sent invalid CA certificates", e);
        } catch (StateMeshException e) {
            if (e.code().equals(EnrollmentErrors.INVALID)) {
                return List.of(); // An earlier release has no such operation.
            }
            throw e;
        }
    }

    private List<X509Certificate> trusted() {
        return PemFiles.readCertificates(folder.authority());
    }

    private List<X509Certificate> known() {
        return Stream.of(folder.authority(), history())
                .filter(Files::exists)
                .flatMap(file -> PemFiles.readCertificates(file).stream())
                .distinct()
                .limit(MAX_KNOWN)
                .toList();
    }

    /** Exists while services may still use the CAs in it. */
    private Path previous() {
        return folder.path().resolve("ca-previous.crt");
    }

    private Path history() {
        return folder.path().resolve("ca-history.crt");
    }
}
