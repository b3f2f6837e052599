// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.tls;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.identity.Identity;
import net.statemesh.machine.AtomicFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Certificates from ACME CAs and their challenge data, read from Secrets. Certificates are also cached on disk, for a
 * start while the API server is unavailable. Event loops read concurrently with the informer's updates. Callers check a
 * certificate's expiry.
 */
public final class IssuedCertificates implements ResourceEventHandler<Secret> {
    private static final Logger LOG = LoggerFactory.getLogger(IssuedCertificates.class);
    private static final String PEM = ".pem";

    private final Path folder;
    private final Map<String, Identity> identities = new ConcurrentHashMap<>();
    private final Map<String, String> dnsProofs = new ConcurrentHashMap<>();
    private final Map<String, String> thumbprints = new ConcurrentHashMap<>();

    public IssuedCertificates(Path folder) {
        this.folder = folder;
    }

    public void restore() {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Files.createDirectories(folder), "*" + PEM)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                String both = Files.readString(file, StandardCharsets.ISO_8859_1);
                int key = Math.max(0, both.indexOf("-----BEGIN PRIVATE"));
                Identity.parse(both.substring(0, key), both)
                        .ifPresent(found -> identities.put(name.substring(0, name.length() - PEM.length()), found));
            }
        } catch (IOException e) {
            LOG.warn("event=certificates-not-restored folder={} cause=\"{}\"", folder, e.toString());
        }
    }

    /**
     * Returns the certificate of a domain, or else the wildcard certificate of its parent, as a regional host name
     * needs.
     */
    public @Nullable Identity find(String domain) {
        Identity own = identities.get(domain);
        return own == null ? wildcardOf(domain.substring(domain.indexOf('.') + 1)) : own;
    }

    private @Nullable Identity wildcardOf(String parent) {
        Identity found = identities.get(parent);
        try {
            Collection<List<?>> names =
                    found == null ? null : found.certificate().getSubjectAlternativeNames();
            return names != null && names.stream().anyMatch(name -> ("*." + parent).equals(name.get(1))) ? found : null;
        } catch (CertificateParsingException _) {
            return null;
        }
    }

    /** The values of {@code _acme-challenge} below a domain. */
    public List<String> dnsProofs(String domain) {
        return dnsProofs.getOrDefault(domain, "").lines().toList();
    }

    /** Returns the ACME account thumbprint, or an empty string if the zone orders no certificate for the domain. */
    public String thumbprint(String domain) {
        return thumbprints.getOrDefault(domain, "");
    }

    @Override
    public void onAdd(Secret secret) {
        String domain = secret.getMetadata().getName();
        dnsProofs.put(domain, CertificateSecrets.text(secret, CertificateSecrets.DNS_PROOFS));
        thumbprints.put(domain, CertificateSecrets.text(secret, CertificateSecrets.THUMBPRINT));
        String chain = CertificateSecrets.text(secret, CertificateSecrets.CHAIN);
        String key = CertificateSecrets.text(secret, CertificateSecrets.KEY);
        Identity.parse(chain, key)
                .filter(found -> !found.equals(identities.put(domain, found)))
                .ifPresent(found -> {
                    LOG.info(
                            "event=certificate-taken domain={} until={}",
                            domain,
                            found.certificate().getNotAfter().toInstant());
                    store(domain, chain + key);
                });
    }

    @Override
    public void onUpdate(Secret before, Secret after) {
        onAdd(after);
    }

    @Override
    public void onDelete(Secret secret, boolean lastStateUnknown) {
        forget(secret.getMetadata().getName());
    }

    /** Removes certificates that were deleted while the router was down. */
    public void keepOnly(Predicate<String> exists) {
        identities.keySet().stream().filter(exists.negate()).forEach(this::forget);
    }

    private void forget(String domain) {
        List.of(identities, dnsProofs, thumbprints).forEach(map -> map.remove(domain));
        store(domain, "");
    }

    private void store(String domain, String pem) {
        Path file = folder.resolve(domain + PEM);
        try {
            if (pem.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                AtomicFile.write(file, pem.getBytes(StandardCharsets.US_ASCII), AtomicFile.OWNER_ONLY);
            }
        } catch (IOException e) {
            LOG.warn("event=certificate-not-kept file={} cause=\"{}\"", file, e.toString());
        }
    }
}
