// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.pki;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Kubeconfig;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;

/**
 * The certificates of a zone. Two authorities: one for the zone's own processes, and a public one that can vouch for the zone's
 * generated names and for nothing else, so that a customer can trust it without harm.
 */
public final class ZonePki {
    private static final Logger LOG = Logger.getLogger(ZonePki.class.getName());
    public static final String ZONE_CA = "zone-ca";
    public static final String PUBLIC_CA = "public-ca";
    /** Of an authority. */
    public static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);

    private static final int MAX_COMMON_NAME_LENGTH = 64;
    private static final Duration IDENTITY_VALIDITY = Duration.ofDays(90);

    private final ZoneFolder folder;
    private final String zone;
    private final String domain;
    private final String apiUrl;
    private final Clock clock;
    private final SecureRandom random;

    public ZonePki(ZoneFolder folder, ZoneRecord zone, Clock clock, SecureRandom random) {
        this(folder, zone.name(), zone.domain(), zone.apiUrl(), clock, random);
    }

    /** @param apiUrl the server in the administrator's kubeconfig */
    public ZonePki(ZoneFolder folder, String zone, String domain, String apiUrl, Clock clock, SecureRandom random) {
        this.folder = folder;
        this.zone = zone;
        this.domain = domain;
        this.apiUrl = apiUrl;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Makes what is missing and renews what expires soon.
     *
     * @param processes identities of the zone's processes
     * @return names of the identities that changed
     */
    public List<String> ensure(List<ZoneIdentity> processes) throws IOException {
        return ensure(processes, _ -> Optional.empty());
    }

    /** Issues from the CA that {@code successor} returns, for an identity that a rotation has moved to it. */
    public List<String> ensure(
            List<ZoneIdentity> processes, Function<ZoneIdentity, Optional<CertificateAuthority>> successor)
            throws IOException {
        Files.createDirectories(
                folder.pki(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        CertificateAuthority authority = authority(ZONE_CA, "StateMesh zone " + zone, List.of());
        CertificateAuthority publicAuthority = authority(
                PUBLIC_CA,
                "StateMesh names of " + zone,
                Stream.concat(Stream.of(zone), RegionRecord.in(folder).map(RegionRecord::region).stream())
                        .map(name -> name + "." + domain)
                        .toList());
        PemFiles.publishCertificates(
                folder.caCertificate(), publicAuthority.identity().chain());
        List<String> changed = new ArrayList<>();
        for (ZoneIdentity wanted :
                Stream.concat(Stream.of(ZoneIdentity.ADMIN), processes.stream()).toList()) {
            if (ensure(successor.apply(wanted).orElse(authority), wanted)) {
                changed.add(wanted.name());
            }
        }
        writeKubeconfig(authority.identity().chain());
        return changed;
    }

    /** Does the same for a CA whose certificates must not be interchangeable with those of the zone CA. */
    public void ensureSeparateAuthority(String name, List<ZoneIdentity> identities) throws IOException {
        CertificateAuthority authority = authority(name, "StateMesh " + name, List.of());
        for (ZoneIdentity wanted : identities) {
            ensure(authority, wanted);
        }
    }

    private CertificateAuthority authority(String name, String commonName, List<String> permittedDomains) {
        return CertificateAuthority.loadOrCreate(
                folder.certificate(name),
                folder.key(name),
                commonName.substring(0, Math.min(commonName.length(), MAX_COMMON_NAME_LENGTH)),
                permittedDomains,
                AUTHORITY_VALIDITY,
                clock,
                random);
    }

    private boolean ensure(CertificateAuthority authority, ZoneIdentity wanted) throws IOException {
        Path certificate = folder.certificate(wanted.name());
        Path key = folder.key(wanted.name());
        if (isGood(certificate, key, authority) && hasAllNames(certificate, wanted)) {
            return false;
        }
        List<InetAddress> addresses = new ArrayList<>();
        for (String address : wanted.addresses()) {
            addresses.add(InetAddress.getByName(address));
        }
        authority
                .issue(
                        wanted.subject(),
                        new AlternativeNames(wanted.dnsNames(), addresses),
                        wanted.usage(),
                        IDENTITY_VALIDITY)
                .store(certificate, key);
        return true;
    }

    /** A key without its certificate, left by whoever was killed between writing the two, is as good as none. */
    private boolean isGood(Path certificate, Path key, CertificateAuthority authority) {
        try {
            return Files.exists(certificate)
                    && Files.exists(key)
                    && isCurrent(Identity.load(certificate, key), authority);
        } catch (StateMeshException e) {
            LOG.log(Level.WARNING, "event=identity-regenerated reason=\"{0}\"", e.getMessage());
            return false;
        }
    }

    /** A certificate that was issued while the clock was ahead is not valid yet. */
    private boolean isCurrent(Identity identity, CertificateAuthority authority) {
        return identity.certificate()
                        .getIssuerX500Principal()
                        .equals(authority.certificate().getSubjectX500Principal())
                && !identity.expiresSoon(clock.instant())
                && !clock.instant()
                        .isBefore(identity.certificate().getNotBefore().toInstant());
    }

    /** A later version may reach a process by more names than the one that issued its certificate. */
    private static boolean hasAllNames(Path certificate, ZoneIdentity wanted) throws IOException {
        try {
            Collection<List<?>> names = Objects.requireNonNullElse(
                    PemFiles.readCertificates(certificate).getFirst().getSubjectAlternativeNames(), List.of());
            List<String> values =
                    names.stream().map(name -> String.valueOf(name.get(1))).toList();
            return values.containsAll(wanted.dnsNames()) && values.containsAll(wanted.addresses());
        } catch (CertificateParsingException e) {
            throw new IOException("the names in " + certificate + " cannot be read", e);
        }
    }

    private void writeKubeconfig(List<X509Certificate> trusted) {
        Identity admin =
                Identity.load(folder.certificate(ZoneIdentity.ADMIN.name()), folder.key(ZoneIdentity.ADMIN.name()));
        new Kubeconfig(zone, "admin", URI.create(apiUrl), trusted.getFirst(), admin, "default")
                .store(folder.kubeconfig(), trusted);
    }
}
