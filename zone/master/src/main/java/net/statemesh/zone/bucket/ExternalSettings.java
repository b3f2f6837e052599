// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import net.statemesh.api.SecretData;
import net.statemesh.api.SystemNames;
import net.statemesh.zone.plan.bucket.Credentials;
import net.statemesh.zone.plan.bucket.ServerDeclaration;

/**
 * The administrator's settings for an existing S3 cluster.
 *
 * @param caBundle PEM certificates that replace the public CAs, or an empty text
 */
record ExternalSettings(URI endpoint, URI iamEndpoint, String region, Credentials administrator, String caBundle) {
    /** New buckets are created on the external cluster while this Secret exists in the zone's namespace. */
    static final String SECRET = "object-store";

    static Optional<Secret> secret(KubernetesClient client) {
        return Optional.ofNullable(client.secrets()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SECRET)
                .get());
    }

    /** The exception's message is shown to projects, so it names entries but not their values. */
    static ExternalSettings read(KubernetesClient client) throws IOException {
        Secret secret = secret(client).orElseThrow(() -> invalid("does not exist"));
        URI endpoint = url(secret, "endpoint");
        return new ExternalSettings(
                endpoint,
                entry(secret, "iamEndpoint").isEmpty() ? endpoint : url(secret, "iamEndpoint"),
                entry(secret, "region").isEmpty() ? ServerDeclaration.REGION : entry(secret, "region"),
                new Credentials(required(secret, "accessKeyId"), required(secret, "secretAccessKey")),
                entry(secret, "caBundle"));
    }

    static IOException invalid(String problem) {
        return new IOException("The Secret " + SystemNames.NAMESPACE + "/" + SECRET + " " + problem + ".");
    }

    private static URI url(Secret secret, String key) throws IOException {
        String text = required(secret, key).replaceFirst("/$", "");
        if (!text.matches("https?://([a-zA-Z0-9.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?")) {
            throw invalid("must have a URL without a path in the entry " + key + ", such as https://s3.example.net");
        }
        return URI.create(text);
    }

    private static String required(Secret secret, String key) throws IOException {
        if (entry(secret, key).isEmpty()) {
            throw invalid("lacks the entry " + key);
        }
        return entry(secret, key);
    }

    /** Entries often come from files, which have a line break and sometimes a byte order mark. */
    private static String entry(Secret secret, String key) {
        return SecretData.entry(secret, key).replace("\uFEFF", "").strip();
    }
}
