// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import org.jspecify.annotations.Nullable;

/**
 * The public CA, which customers trust for generated names. All routers share its Secret in {@code statemesh-system},
 * which the master creates if it is missing. The CA is constrained to one domain, and its Secret is named after it, so
 * a zone keeps one CA for each domain that it has had.
 */
public final class PublicAuthority {
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";
    private static final Duration VALIDITY = Duration.ofDays(3650);

    private final KubernetesClient client;

    public PublicAuthority(KubernetesClient client) {
        this.client = client;
    }

    /**
     * A certificate and its key in PEM.
     *
     * @param key must stay secret, because it can sign for the zone's names
     */
    public record Pair(String certificate, String key) {
        @Override
        public String toString() {
            return "Pair[certificate and key]";
        }
    }

    public static String secretName(ZoneSettings zone) {
        return "public-ca." + Hostnames.suffix(zone);
    }

    /** Returns the CA, and creates it if necessary. */
    public Pair ensure(ZoneSettings zone) {
        return ensure(
                zone,
                () -> CertificateAuthority.create(
                                "StateMesh names of " + zone.name(),
                                List.of(Hostnames.suffix(zone)),
                                VALIDITY,
                                Clock.systemUTC(),
                                new SecureRandom())
                        .identity());
    }

    /** Returns the stored CA, or stores the supplied one if there is none. */
    public Pair ensure(ZoneSettings zone, Supplier<Identity> authority) {
        String name = secretName(zone);
        Secret secret = find(name);
        if (secret == null) {
            secret = create(secret(name, authority.get()));
        }
        return new Pair(decoded(secret, CERTIFICATE), decoded(secret, KEY));
    }

    /** Stores the CA that has succeeded the present one. */
    public void replace(ZoneSettings zone, Identity authority) {
        client.resource(secret(secretName(zone), authority)).createOr(NonDeletingOperation::update);
    }

    private @Nullable Secret find(String name) {
        return client.secrets()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(name)
                .get();
    }

    /** Returns the existing Secret if a concurrent creation won. */
    private Secret create(Secret made) {
        try {
            return client.resource(made).create();
        } catch (KubernetesClientException e) {
            Secret first = e.getCode() == HttpURLConnection.HTTP_CONFLICT
                    ? find(made.getMetadata().getName())
                    : null;
            if (first == null) {
                throw e;
            }
            return first;
        }
    }

    private static Secret secret(String name, Identity authority) {
        return new SecretBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, name))
                .withType("kubernetes.io/tls")
                .withData(SecretData.encode(
                        Map.of(CERTIFICATE, PemFiles.text(authority.chain()), KEY, PemFiles.text(authority.key()))))
                .build();
    }

    private static String decoded(Secret secret, String key) {
        return new String(
                Base64.getDecoder()
                        .decode(Objects.requireNonNull(secret.getData().get(key), key)),
                StandardCharsets.US_ASCII);
    }
}
