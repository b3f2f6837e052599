// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.CertificateRequest;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.AtomicFile;
import net.statemesh.storage.wire.Credentials;

/** The CA that only storage services and their controller trust. It is stored as a Secret beside the volume keys. */
final class StorageAuthority {
    private static final String SECRET = "authority";
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";
    private static final Duration VALIDITY = Duration.ofDays(50 * 365);
    private static final int NODE_DAYS = 365;

    /** Jitter for certificate lifetimes, because a renewal restarts the service. */
    private static final Duration SPREAD = Duration.ofDays(30);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path folder;
    private final CertificateAuthority authority;

    /** Loads or creates the CA. Its key is written to the folder, which must be private. */
    StorageAuthority(KubernetesClient client, Path folder, Clock clock) throws IOException {
        this.folder = folder;
        Secret secret = client.secrets()
                .inNamespace(VolumeNames.KEY_NAMESPACE)
                .withName(SECRET)
                .get();
        if (secret == null) {
            Identity root = CertificateAuthority.create("StateMesh storage", List.of(), VALIDITY, clock, RANDOM)
                    .identity();
            secret = client.resource(new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(VolumeNames.KEY_NAMESPACE)
                            .withName(SECRET)
                            .endMetadata()
                            .withType("kubernetes.io/tls")
                            .withImmutable(true)
                            .addToStringData(CERTIFICATE, PemFiles.text(root.chain()))
                            .addToStringData(KEY, PemFiles.text(root.key()))
                            .build())
                    .create();
        }
        for (String file : List.of(CERTIFICATE, KEY)) {
            AtomicFile.replace(
                    folder.resolve(file),
                    Base64.getDecoder().decode(secret.getData().getOrDefault(file, "")),
                    AtomicFile.OWNER_ONLY);
        }
        authority = CertificateAuthority.load(folder.resolve(CERTIFICATE), folder.resolve(KEY), clock, RANDOM);
    }

    static void delete(KubernetesClient client) {
        client.secrets().inNamespace(VolumeNames.KEY_NAMESPACE).withName(SECRET).delete();
    }

    String certificate() {
        return PemFiles.text(List.of(authority.certificate()));
    }

    Credentials ofController() {
        Credentials own =
                new Credentials(folder.resolve("own.crt"), folder.resolve("own.key"), folder.resolve(CERTIFICATE));
        authority
                .issue(new Subject(Credentials.CONTROLLER), AlternativeNames.NONE, Usage.CLIENT_AND_SERVER, VALIDITY)
                .store(own.certificate(), own.key());
        return own;
    }

    /** Ignores the requested name. Requested addresses are accepted, because peers verify only names. */
    String sign(CertificateRequest request, String node) {
        return PemFiles.text(List.of(authority.sign(
                request,
                new Subject(Credentials.commonName(node)),
                new AlternativeNames(List.of(), request.names().addresses()),
                Usage.CLIENT_AND_SERVER,
                Duration.ofDays(NODE_DAYS).plusSeconds(RANDOM.nextLong(SPREAD.toSeconds())))));
    }
}
