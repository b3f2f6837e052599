// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import net.statemesh.api.error.StateMeshException;
import org.jspecify.annotations.Nullable;

/** Builds TLS contexts from the CA and the client certificate of a kubeconfig. */
public final class ClientTls {
    private static final char[] NO_PASSWORD = {};

    private ClientTls() {}

    /** Returns a context for other servers under the same CA, such as the zone's registry. It always verifies them. */
    public static SSLContext context(Kubeconfig kubeconfig) {
        return context(kubeconfig, true);
    }

    /**
     * Returns the context for the API server, which honours {@code tls-server-name} and
     * {@code insecure-skip-tls-verify}.
     */
    static SSLContext ofApi(Kubeconfig kubeconfig) {
        String name = kubeconfig.route().tlsName();
        SSLContext context = context(kubeconfig, kubeconfig.route().verified());
        return name == null ? context : ServerIdentity.named(name, context);
    }

    private static SSLContext context(Kubeconfig kubeconfig, boolean verified) {
        try {
            return context(
                    verified ? trust(kubeconfig.authorityPem()) : new TrustManager[] {ServerIdentity.ANY},
                    kubeconfig.certificatePem(),
                    kubeconfig.keyPem());
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new StateMeshException(
                    ClientErrors.KUBECONFIG,
                    "The certificates of user '" + kubeconfig.user() + "' cannot be used.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("ask the zone administrator for new credentials"),
                    e);
        }
    }

    /** Returns a context that trusts only {@code authorityPem}, or the platform's CAs if that is null. */
    public static SSLContext context(
            @Nullable String authorityPem, @Nullable String certificatePem, @Nullable String keyPem)
            throws GeneralSecurityException, IOException {
        return context(trust(authorityPem), certificatePem, keyPem);
    }

    /** Returns a context that trusts these certificates in addition to the platform's CAs. */
    public static SSLContext besidePlatform(@Nullable String authorityPem)
            throws GeneralSecurityException, IOException {
        TrustManagerFactory platform = TrustManagerFactory.getInstance("PKIX");
        platform.init((KeyStore) null);
        List<Certificate> authorities =
                new ArrayList<>(List.of(((X509TrustManager) platform.getTrustManagers()[0]).getAcceptedIssuers()));
        if (authorityPem != null) {
            authorities.addAll(certificates(authorityPem));
        }
        return context(trust(authorities), null, null);
    }

    private static TrustManager @Nullable [] trust(@Nullable String authorityPem)
            throws GeneralSecurityException, IOException {
        return authorityPem == null ? null : trust(certificates(authorityPem)); // null selects the platform's CAs.
    }

    private static TrustManager[] trust(Collection<? extends Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        int index = 0;
        for (Certificate authority : authorities) {
            store.setCertificateEntry("authority-" + index++, authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static SSLContext context(
            TrustManager @Nullable [] trust, @Nullable String certificatePem, @Nullable String keyPem)
            throws GeneralSecurityException, IOException {
        KeyManager @Nullable [] keys = null;
        if (certificatePem != null && keyPem != null) {
            KeyStore store = emptyStore();
            Certificate[] chain = certificates(certificatePem).toArray(Certificate[]::new);
            store.setKeyEntry("client", PrivateKeyPem.parse(keyPem), NO_PASSWORD, chain);
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, NO_PASSWORD);
            keys = factory.getKeyManagers();
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, null);
        return context;
    }

    private static Collection<? extends Certificate> certificates(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Returns an in-memory JKS store. PKCS12 would spend 0.1 s on encrypting the key with the empty password. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }
}
