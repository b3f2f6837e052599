// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Tls;
import org.jspecify.annotations.Nullable;

/** Builds TLS contexts from the CA and the client certificate of a kubeconfig. */
public final class ClientTls {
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
                    verified ? trust(kubeconfig.authorityPem()) : Tls.unverifiedTrust(_ -> {}),
                    kubeconfig.certificatePem(),
                    kubeconfig.keyPem());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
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
        List<Certificate> authorities =
                new ArrayList<>(List.of(Tls.platformTrust().getAcceptedIssuers()));
        if (authorityPem != null) {
            authorities.addAll(certificates(authorityPem));
        }
        return context(Tls.trust(authorities), null, null);
    }

    private static TrustManager trust(@Nullable String authorityPem) throws GeneralSecurityException {
        return authorityPem == null ? Tls.platformTrust() : Tls.trust(certificates(authorityPem));
    }

    private static SSLContext context(TrustManager trust, @Nullable String certificatePem, @Nullable String keyPem)
            throws GeneralSecurityException {
        if (certificatePem == null || keyPem == null) {
            return Tls.context("TLS", null, trust);
        }
        Collection<? extends Certificate> chain = certificates(certificatePem);
        return Tls.context("TLS", Tls.keys(PrivateKeyPem.parse(keyPem), chain), trust);
    }

    private static Collection<? extends Certificate> certificates(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }
}
