// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates TLS contexts, key managers and trust managers. It needs only the JDK, which keeps the CLI small. */
public final class Tls {
    private static final char[] NO_PASSWORD = {};

    /** Rejects a peer's certificates by throwing. */
    public interface ChainCheck {
        void check(X509Certificate[] chain) throws CertificateException;
    }

    private Tls() {}

    /**
     * Returns a context. Its sockets decide on host name checks and client authentication.
     *
     * @param protocol {@code TLS} or {@code TLSv1.3}. Both allow TLS 1.2 unless the socket disables it.
     * @param keys null for a client without a certificate
     */
    public static SSLContext context(String protocol, @Nullable KeyManager keys, TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance(protocol);
            context.init(keys == null ? null : new KeyManager[] {keys}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no " + protocol, e);
        }
    }

    /** The chain begins with the certificate of the key. */
    public static KeyManager keys(PrivateKey key, Collection<? extends Certificate> chain) {
        try {
            KeyStore store = emptyStore();
            store.setKeyEntry("own", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, NO_PASSWORD);
            return factory.getKeyManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java runtime cannot use a key of type " + key.getAlgorithm(), e);
        }
    }

    /** Trusts only these roots. It does not check revocation, and the caller must authorize the peer's subject. */
    public static X509TrustManager trust(Collection<? extends Certificate> roots) {
        try {
            KeyStore store = emptyStore();
            for (Certificate root : roots) {
                store.setCertificateEntry("root-" + store.size(), root);
            }
            return pkix(store);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every Java platform has PKIX", e);
        }
    }

    /** Trusts the CAs of the Java runtime. */
    public static X509TrustManager platformTrust() throws GeneralSecurityException {
        return pkix(null);
    }

    /** Trusts every chain that passes the check. It verifies no issuer, expiry date or host name. */
    public static X509TrustManager unverifiedTrust(ChainCheck peer) {
        return new X509ExtendedTrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
                peer.check(chain);
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
                peer.check(chain);
            }

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                    throws CertificateException {
                peer.check(chain);
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                    throws CertificateException {
                peer.check(chain);
            }

            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                    throws CertificateException {
                peer.check(chain);
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                    throws CertificateException {
                peer.check(chain);
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
    }

    private static X509TrustManager pkix(@Nullable KeyStore roots) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(roots);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    /** The store stays in memory. PKCS #12 would spend 0.1 s on encrypting a key with the empty password. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }
}
