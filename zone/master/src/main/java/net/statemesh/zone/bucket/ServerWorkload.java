// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.SecretData;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.managed.AdminClient;
import net.statemesh.zone.managed.ManagedServers;
import net.statemesh.zone.plan.application.Revision;
import net.statemesh.zone.plan.bucket.ServerBlueprint;

/** The Application, the token and the certificate of a project's object server. */
record ServerWorkload(KubernetesClient client, ZoneCache cache, String project) {
    /** A renewal would restart the server. The certificate is valid for one name in one project, and deleting the Secret replaces it. */
    private static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(50 * 365);

    /**
     * What the master needs from the server's Secret.
     *
     * @param token authenticates the master
     * @param restartNonce changes with the token and with the certificate
     */
    record Credentials(String token, String restartNonce) {
        static Credentials of(Secret secret) {
            String token = SecretData.entry(secret, ServerBlueprint.TOKEN_KEY);
            String mounted = token + SecretData.entry(secret, ServerBlueprint.TLS_KEY);
            return new Credentials(
                    token, HexFormat.of().formatHex(Revision.sha256(mounted.getBytes(StandardCharsets.UTF_8)), 0, 4));
        }

        @Override
        public String toString() {
            return "Credentials[restartNonce=" + restartNonce + "]";
        }
    }

    Optional<Application> application() {
        return Optional.ofNullable(cache.applications().getIndexer().getByKey(key().toString()));
    }

    boolean hasPods() {
        return !cache.podsOfApplication(key()).isEmpty();
    }

    /** Returns the address of the ready replica. */
    Optional<InetAddress> readyAddress() {
        return ManagedServers.reachablePods(cache, key())
                .filter(StatusConditions::isReady)
                .map(pod -> InetAddress.ofLiteral(pod.getStatus().getPodIP()))
                .findFirst();
    }

    /** Returns the URL of the Service. With an IP address instead of a name, every SDK uses path-style requests. */
    Optional<String> internalEndpoint() {
        return Optional.ofNullable(cache.services().getIndexer().getByKey(key().toString()))
                .map(service -> service.getSpec().getClusterIP())
                .map(address -> AdminClient.url(address, ObjectServerNames.PORT));
    }

    /** Reads the server's Secret, and replaces it if it is incomplete. */
    Credentials credentials() {
        Secret present = client.secrets()
                .inNamespace(project)
                .withName(ObjectServerNames.NAME)
                .get();
        String stored = SecretData.entry(present, ServerBlueprint.TOKEN_KEY);
        Set<String> entries = present != null && RandomKeys.isSecret(stored)
                ? present.getData().keySet()
                : Set.of();
        if (present != null && entries.containsAll(List.of(ServerBlueprint.TLS_KEY, ServerBlueprint.AUTHORITY_KEY))) {
            return Credentials.of(present);
        }
        // A server of release 5662684c has no certificate, and needs its token until its new image is ready.
        String token = entries.equals(Set.of(ServerBlueprint.TOKEN_KEY)) ? stored : RandomKeys.secret();
        // The CA's key is discarded, so the CA vouches for this server only.
        CertificateAuthority authority = CertificateAuthority.create(
                "StateMesh object server CA", List.of(), CERTIFICATE_VALIDITY, Clock.systemUTC(), new SecureRandom());
        Identity identity = authority.issue(
                new Subject(ObjectServerNames.NAME),
                AlternativeNames.dns(ObjectServerNames.NAME),
                Usage.SERVER,
                CERTIFICATE_VALIDITY);
        Resource<Secret> secret = client.resource(new SecretBuilder()
                .withMetadata(present == null ? metadata() : present.getMetadata())
                .withData(SecretData.encode(Map.of(
                        ServerBlueprint.TOKEN_KEY,
                        token,
                        ServerBlueprint.TLS_KEY,
                        PemFiles.text(List.of(identity.certificate())) + PemFiles.text(identity.key()),
                        ServerBlueprint.AUTHORITY_KEY,
                        PemFiles.text(List.of(authority.certificate())))))
                .build());
        return Credentials.of(present == null ? secret.create() : secret.update());
    }

    void apply(String image, String host, List<Bucket> buckets, String restartNonce) {
        Application wanted = new Application();
        wanted.setSpec(ServerBlueprint.spec(image, host, buckets, restartNonce));
        Application current = application().orElse(null);
        if (current == null) {
            wanted.setMetadata(metadata());
            client.resource(wanted).create();
        } else if (!wanted.getSpec().equals(current.getSpec())) {
            wanted.setMetadata(current.getMetadata());
            client.resource(wanted).update();
        }
    }

    /** The Application goes last, because it is what reminds a later leader of this project. */
    void delete() {
        client.secrets().inNamespace(project).withName(ObjectServerNames.NAME).delete();
        application().ifPresent(application -> ExactDeletion.delete(client, application));
    }

    private ObjectMeta metadata() {
        return new ObjectMetaBuilder()
                .withNamespace(project)
                .withName(ObjectServerNames.NAME)
                .addToLabels(ObjectServerNames.LABEL, "true")
                .build();
    }

    private ObjectKey key() {
        return new ObjectKey(project, ObjectServerNames.NAME);
    }
}
