// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.machine.Sha256;
import net.statemesh.machine.Tls;

/**
 * A node's identity towards its peers: a key pair, whose ID is the SHA-256 of the public key. The certificate is
 * self-signed, because TLS only has to prove possession of the key.
 */
public final class NodeKey {
    private static final Duration VALIDITY = Duration.ofDays(36_500);

    private final Identity identity;

    private NodeKey(Identity identity) {
        this.identity = identity;
    }

    /** Loads the key in this folder, or creates it. */
    public static NodeKey in(Path folder) {
        return new NodeKey(CertificateAuthority.loadOrCreate(
                        folder.resolve("node.crt"),
                        folder.resolve("node.key"),
                        "statemesh-chain-node",
                        List.of(),
                        VALIDITY,
                        Clock.systemUTC(),
                        new SecureRandom())
                .identity());
    }

    /** Returns the ID as 64 hexadecimal digits. */
    public String id() {
        return id(identity.certificate());
    }

    static String id(Certificate certificate) {
        return HexFormat.of().formatHex(Sha256.of(certificate.getPublicKey().getEncoded()));
    }

    /** Accepts any single certificate. Peers are admitted by their key after the handshake. */
    SSLContext tls() {
        return Tls.context("TLSv1.3", Tls.keys(identity.key(), identity.chain()), Tls.unverifiedTrust(chain -> {
            if (chain.length != 1) {
                throw new CertificateException("a node shows one certificate, not " + chain.length);
            }
        }));
    }
}
