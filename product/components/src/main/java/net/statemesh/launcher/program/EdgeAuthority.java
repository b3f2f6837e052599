// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.ingress.tls.HostCertificates;
import net.statemesh.ingress.tls.RouterAuthority;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.client.NodeFolder;

/** Has a control machine sign the certificates of an edge machine's router. */
final class EdgeAuthority implements RouterAuthority {
    /** While the zone is unavailable or limits this machine, handshakes do not queue up behind further requests. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);

    private final EdgeMachine machine;
    private final X509Certificate certificate;
    private long nextAttemptNanos = System.nanoTime();

    EdgeAuthority(EdgeMachine machine) {
        this.machine = machine;
        certificate = PemFiles.readCertificates(machine.publicCa()).getFirst();
    }

    @Override
    public X509Certificate certificate() {
        return certificate;
    }

    @Override
    public synchronized Identity issue(AlternativeNames names) {
        if (System.nanoTime() - nextAttemptNanos < 0) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.UNAVAILABLE, "the zone has recently failed to sign a certificate.");
        }
        try {
            NodeFolder folder = machine.paths().node();
            NodeFolder.State state = folder.state().orElse(machine.state());
            return folder.client(state.zone())
                    .issueHost(
                            state.grant(), names, KeyFile.read(machine.paths().nodeKey()));
        } catch (IOException | StateMeshException e) {
            nextAttemptNanos = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
            throw new StateMeshException(
                    EnrollmentErrors.UNAVAILABLE,
                    "the zone has not signed a certificate: " + e.getMessage(),
                    List.of(),
                    List.of(),
                    e);
        }
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public byte[] peerSecret() {
        return HexFormat.of().parseHex(machine.profile().secrets().routers());
    }

    /** Stores the zone's wildcard certificate, so that the first visitor does not depend on a control machine. */
    void prepare(RouterConfig router) {
        String domain = Hostnames.suffix(machine.profile().zone());
        new HostCertificates(
                        this,
                        router.stateDirectory().resolve("certificates"),
                        router.limits().maxCertificates(),
                        InstantSource.system())
                .get(List.of("*." + domain, domain));
    }
}
