// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;

/** Works around the Kubernetes client, which reads every PKCS #8 key as RSA unless the algorithm is configured. */
public final class ClientKey {
    private ClientKey() {}

    /** Sets the key's algorithm from the client certificate, if there is one, and returns the same configuration. */
    public static Config withAlgorithm(Config access) {
        if (access.getClientCertData() == null && access.getClientCertFile() == null) {
            return access;
        }
        try {
            byte[] certificate = access.getClientCertData() == null
                    ? Files.readAllBytes(Path.of(access.getClientCertFile()))
                    : Base64.getMimeDecoder().decode(access.getClientCertData());
            access.setClientKeyAlgo(CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificate))
                    .getPublicKey()
                    .getAlgorithm());
            return access;
        } catch (IOException | CertificateException e) {
            throw new KubernetesClientException("the client certificate cannot be read: " + e.getMessage(), e);
        }
    }
}
