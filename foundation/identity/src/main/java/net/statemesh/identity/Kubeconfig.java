// SPDX-License-Identifier: Apache-2.0
package net.statemesh.identity;

import io.fabric8.kubernetes.api.model.ConfigBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import net.statemesh.machine.AtomicFile;

/**
 * A kubeconfig for one API server and one identity.
 *
 * @param name the name of the cluster and the context, for example the zone's name
 * @param user the name of the user entry
 * @param server for example {@code https://127.0.0.1:6440}
 * @param namespace the default namespace
 */
public record Kubeconfig(
        String name, String user, URI server, X509Certificate authority, Identity client, String namespace) {
    /** Returns the YAML, which contains the private key and must stay secret. */
    public String render() {
        return render(List.of(authority));
    }

    private String render(List<X509Certificate> trusted) {
        return Serialization.asYaml(new ConfigBuilder()
                .withApiVersion("v1")
                .withKind("Config")
                .addNewCluster()
                .withName(name)
                .withNewCluster()
                .withServer(server.toString())
                .withCertificateAuthorityData(base64(PemFiles.text(trusted)))
                .endCluster()
                .endCluster()
                .addNewUser()
                .withName(user)
                .withNewUser()
                .withClientCertificateData(base64(PemFiles.text(client.chain())))
                .withClientKeyData(base64(PemFiles.text(client.key())))
                .endUser()
                .endUser()
                .addNewContext()
                .withName(name)
                .withNewContext()
                .withCluster(name)
                .withUser(user)
                .withNamespace(namespace)
                .endContext()
                .endContext()
                .withCurrentContext(name)
                .build());
    }

    /** Writes the file atomically with mode 0600. */
    public void store(Path file) {
        store(file, List.of(authority));
    }

    /** Trusts these CAs instead of {@link #authority}, as a rotation requires. */
    public void store(Path file, List<X509Certificate> trusted) {
        IdentityFiles.write(file, render(trusted).getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
    }

    @Override
    public String toString() {
        return "Kubeconfig[%s as %s]".formatted(server, user);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}
