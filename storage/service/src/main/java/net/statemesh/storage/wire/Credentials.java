// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.wire;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509TrustManager;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.machine.Tls;

/**
 * The certificate, key and CA files for mutual TLS. A peer's name is that of its node, that of a control machine's
 * service, or {@link #CONTROLLER}.
 */
public record Credentials(Path certificate, Path key, Path authority) {
    /** The controller's peer name and common name. It is not a valid node name. */
    public static final String CONTROLLER = "statemesh:volumes";

    private static final String NODE = "statemesh:storage:";

    /** The common name of a node's storage service. */
    public static String commonName(String node) {
        return NODE + node;
    }

    /** Returns the peer name, or an empty string for other identities. */
    static String peer(X509Certificate shown) {
        String name = Subject.of(shown).commonName();
        return name.startsWith(NODE) ? name.substring(NODE.length()) : name.equals(CONTROLLER) ? name : "";
    }

    public KeyManager keyManager() {
        Identity own = Identity.load(certificate, key);
        return Tls.keys(own.key(), own.chain());
    }

    /** Trusts only these peers, with certificates from the CA. */
    public X509TrustManager trusting(Predicate<String> peers) {
        X509TrustManager zone =
                Tls.trust(List.of(PemFiles.readCertificates(authority).getFirst()));
        return new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
                zone.checkClientTrusted(chain, type);
                requirePeer(chain[0]);
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
                zone.checkServerTrusted(chain, type);
                requirePeer(chain[0]);
            }

            private void requirePeer(X509Certificate shown) throws CertificateException {
                if (peer(shown).isEmpty() || !peers.test(peer(shown))) {
                    throw new CertificateException(shown.getSubjectX500Principal() + " is not an allowed storage peer");
                }
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return zone.getAcceptedIssuers();
            }
        };
    }
}
