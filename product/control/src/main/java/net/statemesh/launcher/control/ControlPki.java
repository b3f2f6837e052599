// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.checks.ClockCheck;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;

/** The CAs and keys that all control machines of a zone share, and the certificates that each machine issues to itself. */
public final class ControlPki {
    static final List<String> SHARED_PAIRS = List.of(
            ZonePki.ZONE_CA,
            ZonePki.PUBLIC_CA,
            EtcdServer.AUTHORITY,
            KubernetesServers.PROXY_AUTHORITY,
            KubernetesServers.TOKEN_SIGNER);

    /** The files in {@code pki/} that cannot be recreated. */
    public static final List<String> SHARED_FILES = Stream.concat(
                    SHARED_PAIRS.stream().flatMap(name -> Stream.of(name + ".crt", name + ".key")),
                    Stream.of(KubernetesServers.ENCRYPTION))
            .toList();

    /** All other identities belong to the zone CA. */
    private static final Map<String, String> AUTHORITIES = Map.of(
            EtcdServer.SERVER_IDENTITY, EtcdServer.AUTHORITY,
            EtcdServer.CLIENT_IDENTITY, EtcdServer.AUTHORITY,
            KubernetesServers.PROXY_IDENTITY, KubernetesServers.PROXY_AUTHORITY);

    private ControlPki() {}

    /** Issues the certificates that are missing or due for renewal. Only a zone that is being created gets new shared keys. */
    static void ensure(ControlMachine machine, List<ZoneIdentity> identities, Clock clock) throws IOException {
        SecureRandom random = new SecureRandom();
        if (machine.record().phase() == ControlRecord.Phase.CREATING) {
            machine.kubernetes().createEncryptionKey(random);
        } else {
            requireSharedFiles(machine.folder());
        }
        Optional<KeyRotation> rotation = KeyRotation.unfinishedIn(machine.folder());
        if (rotation.isPresent()) {
            rotation.get().writeFiles(machine.folder());
        }
        Path authority = machine.folder().certificate(ZonePki.ZONE_CA);
        if (Files.exists(authority)) {
            requirePlausible(
                    clock.instant(), PemFiles.readCertificates(authority).getFirst());
        }
        ZonePki pki = new ZonePki(
                machine.folder(),
                machine.settings().name(),
                machine.settings().domain(),
                machine.record().self().apiUrl(),
                clock,
                random);
        pki.ensure(
                signedBy(ZonePki.ZONE_CA, identities),
                identity -> rotation.flatMap(keys -> keys.issuerOf(identity, clock)));
        for (String other :
                List.of(EtcdServer.AUTHORITY, KubernetesServers.PROXY_AUTHORITY, KubernetesServers.TOKEN_SIGNER)) {
            pki.ensureSeparateAuthority(other, signedBy(other, identities));
        }
    }

    private static List<ZoneIdentity> signedBy(String authority, List<ZoneIdentity> identities) {
        return identities.stream()
                .filter(identity -> AUTHORITIES
                        .getOrDefault(identity.name(), ZonePki.ZONE_CA)
                        .equals(authority))
                .toList();
    }

    private static void requirePlausible(Instant now, X509Certificate authority) {
        ClockCheck.requireAfter(now, authority.getNotBefore().toInstant(), "the zone's CA becomes valid");
        if (now.isAfter(authority.getNotAfter().toInstant())) {
            throw ClockCheck.wrong(
                    now,
                    "the zone's CA is valid only until "
                            + authority.getNotAfter().toInstant());
        }
    }

    private static void requireSharedFiles(ZoneFolder folder) {
        List<String> missing = SHARED_FILES.stream()
                .filter(name -> Files.notExists(folder.pki().resolve(name)))
                .toList();
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.FILE_BROKEN,
                    "keys of the zone are missing from " + folder.pki() + ".",
                    missing,
                    List.of(
                            "copy them from another control machine",
                            "or restore a backup: statemesh zone restore FILE --replace"));
        }
    }
}
