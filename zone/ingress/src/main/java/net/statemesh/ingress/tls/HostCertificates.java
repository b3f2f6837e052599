// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Stores certificates on disk, one file pair per host. It issues a new one if the stored one is missing, damaged, from
 * another CA or past two thirds of its lifetime. Above {@code maxCertificates}, it deletes the oldest.
 */
public final class HostCertificates {
    private static final Logger LOG = LoggerFactory.getLogger(HostCertificates.class);

    private static final String CERTIFICATE = ".crt";
    private static final String KEY = ".key";

    private final RouterAuthority authority;
    private final Path folder;
    private final int maxCertificates;
    private final InstantSource clock;

    public HostCertificates(CertificateAuthority authority, Path folder, int maxCertificates, InstantSource clock) {
        this(new RouterAuthority.Local(authority), folder, maxCertificates, clock);
    }

    public HostCertificates(RouterAuthority authority, Path folder, int maxCertificates, InstantSource clock) {
        this.authority = authority;
        this.folder = folder;
        this.maxCertificates = maxCertificates;
        this.clock = clock;
    }

    /**
     * Returns a certificate for these names, stored under the first. It blocks. If a renewal fails, it returns the
     * stored one until that expires.
     *
     * @param names lower-case DNS names, which the caller validates because the first becomes a file name; the
     *     first may start with {@code *.}
     */
    public Identity get(List<String> names) {
        return stored(names).filter(this::isFresh).orElseGet(() -> renew(names));
    }

    /** Whether {@link #get} would wait for another machine. */
    boolean needsRemote(List<String> names) {
        return authority.isRemote() && stored(names).filter(this::isFresh).isEmpty();
    }

    private synchronized Identity renew(List<String> names) {
        Optional<Identity> stored = stored(names);
        try {
            return stored.filter(this::isFresh).orElseGet(() -> issue(names));
        } catch (StateMeshException e) {
            return stored.filter(old -> clock.instant()
                            .isBefore(old.certificate().getNotAfter().toInstant()))
                    .orElseThrow(() -> e);
        }
    }

    private Optional<Identity> stored(List<String> names) {
        try {
            return Optional.of(file(names, CERTIFICATE))
                    .filter(Files::exists)
                    .map(certificate -> Identity.load(certificate, file(names, KEY)))
                    .filter(this::isUsable);
        } catch (StateMeshException e) {
            LOG.warn("event=certificate-damaged host={} cause=\"{}\"", names.getFirst(), e.sentence());
            return Optional.empty();
        }
    }

    private Path file(List<String> names, String suffix) {
        return folder.resolve(names.getFirst().replace("*", "_") + suffix);
    }

    private boolean isFresh(Identity stored) {
        return !stored.expiresSoon(clock.instant());
    }

    private Identity issue(List<String> names) {
        Identity made = authority.issue(new AlternativeNames(names, List.of()));
        made.store(file(names, CERTIFICATE), file(names, KEY));
        // A remote authority is also used by `node join`, whose log is the terminal.
        LOG.atLevel(authority.isRemote() ? Level.DEBUG : Level.INFO)
                .log(
                        "event=certificate-made host={} until={}",
                        names.getFirst(),
                        made.certificate().getNotAfter().toInstant());
        forgetOldest();
        return made;
    }

    private boolean isUsable(Identity stored) {
        return stored.certificate()
                        .getIssuerX500Principal()
                        .equals(authority.certificate().getSubjectX500Principal())
                && isSignedByUs(stored);
    }

    private boolean isSignedByUs(Identity stored) {
        try {
            stored.certificate().verify(authority.certificate().getPublicKey());
            return true;
        } catch (java.security.GeneralSecurityException e) {
            return false;
        }
    }

    private void forgetOldest() {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> certificates = files.filter(file -> file.toString().endsWith(CERTIFICATE))
                    .sorted(Comparator.comparing(HostCertificates::modified))
                    .toList();
            for (Path old : certificates.subList(0, Math.max(0, certificates.size() - maxCertificates))) {
                Files.deleteIfExists(old);
                String name = old.getFileName().toString();
                Files.deleteIfExists(old.resolveSibling(name.substring(0, name.length() - CERTIFICATE.length()) + KEY));
            }
        } catch (IOException e) {
            LOG.warn("event=certificates-not-pruned folder={} cause=\"{}\"", folder, e.toString());
        }
    }

    private static FileTime modified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }
}
