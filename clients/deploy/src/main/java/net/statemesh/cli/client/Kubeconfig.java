// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import org.jspecify.annotations.Nullable;

/**
 * The part of a kubeconfig file that its current context uses.
 *
 * @param user name of the user entry
 * @param authorityPem trusted certificates; null: the platform's own
 * @param certificatePem client certificate chain; null: none
 * @param keyPem private key of the client certificate
 * @param token bearer token; null: none
 */
public record Kubeconfig(
        URI server,
        String user,
        @Nullable String authorityPem,
        @Nullable String certificatePem,
        @Nullable String keyPem,
        @Nullable String token,
        Route route) {
    /**
     * How to get to the server.
     *
     * @param verified whether the server has to prove who it is
     * @param tlsName name that the server's certificate has to have; null: the one in its address
     * @param proxy through which requests go; null: none
     */
    public record Route(
            boolean verified,
            @Nullable String tlsName,
            @Nullable URI proxy) {
        public static final Route PLAIN = new Route(true, null, null);
    }

    /** For a server that is reached directly and proves who it is. */
    public Kubeconfig(
            URI server,
            String user,
            @Nullable String authorityPem,
            @Nullable String certificatePem,
            @Nullable String keyPem,
            @Nullable String token) {
        this(server, user, authorityPem, certificatePem, keyPem, token, Route.PLAIN);
    }

    /** Reads a file in YAML or JSON; runs the program that gives the credentials, where the file names one. */
    public static Kubeconfig read(Path file) {
        return KubeconfigFile.open(file).current();
    }

    /** Who the API server takes this for, as far as the file tells: the name in the certificate, else that of the user entry. */
    public String identity() {
        if (certificatePem == null) {
            return user;
        }
        try {
            X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificatePem.getBytes(StandardCharsets.US_ASCII)));
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> String.valueOf(part.getValue()))
                            .findFirst()
                            .orElse(user);
        } catch (CertificateException | InvalidNameException e) {
            return user; // whoever needs the certificate itself will say what is wrong with it
        }
    }

    @Override
    public String toString() {
        return "Kubeconfig[" + server + " as " + user + "]";
    }
}
