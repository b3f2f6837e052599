// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.PermittedDomains;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.machine.Json;
import net.statemesh.mesh.membership.SigningKey;

/**
 * The file {@code pki/shared/rotation.json}. The shared key files are derived from it, so one atomic write changes a machine's phase.
 *
 * @param secret authenticates orders and confirmations, because the holder of the old keys can write to the API
 * @param confirmed whether the machine's services have taken up the phase
 * @param previous the old certificates and encryption settings by file name
 * @param next the new certificates and keys by file name
 */
public record KeyRotation(
        int format,
        String secret,
        RotationPhase phase,
        boolean confirmed,
        Map<String, String> previous,
        Map<String, String> next) {
    private static final int FORMAT = 1;
    private static final int KEY_BYTES = 32;
    private static final String MESH_KEY = "shared/mesh.key";
    private static final String ZONE_CERTIFICATE = ZonePki.ZONE_CA + ".crt";
    private static final Pattern ENCRYPTION_KEYS = Pattern.compile("keys: \\[(\\{[^}]+})[^]]*]");

    /** These services read keys that change without their own certificates. */
    private static final Set<String> RESTARTED_IN_EACH_PHASE =
            Set.of(EtcdServer.SERVICE, KubernetesServers.CONTROLLER_MANAGER, "enrollment");

    public KeyRotation {
        if (format != FORMAT) {
            throw new IllegalArgumentException("it has format " + format + ", and this version reads format " + FORMAT);
        }
        Objects.requireNonNull(secret, "secret");
        Objects.requireNonNull(phase, "phase");
        previous = Map.copyOf(previous);
        next = Map.copyOf(next);
    }

    static Optional<KeyRotation> in(ZoneFolder folder) throws IOException {
        return JsonFile.read(file(folder), KeyRotation.class);
    }

    /** Returns whether the machine's latest rotation has begun to refuse the old keys. */
    public static boolean isRetiringIn(ZoneFolder folder) throws IOException {
        return in(folder)
                .filter(rotation -> !rotation.phase.isBefore(RotationPhase.RETIRING))
                .isPresent();
    }

    public static Optional<KeyRotation> unfinishedIn(ZoneFolder folder) throws IOException {
        return in(folder).filter(rotation -> rotation.phase != RotationPhase.FINISHED);
    }

    /** Each CA gets a new name, because some clients try only the first CA that has the issuer's name. */
    static KeyRotation generate(ZoneFolder folder, Clock clock) throws IOException {
        SecureRandom random = new SecureRandom();
        String secret = randomKey(random);
        Map<String, String> previous = new HashMap<>();
        Map<String, String> next = new HashMap<>();
        for (String name : ControlPki.SHARED_PAIRS) {
            List<X509Certificate> old = PemFiles.readCertificates(folder.certificate(name));
            Identity root = CertificateAuthority.create(
                            "StateMesh " + name + " " + id(secret),
                            PermittedDomains.of(old.getFirst()),
                            ZonePki.AUTHORITY_VALIDITY,
                            clock,
                            random)
                    .identity();
            previous.put(name + ".crt", PemFiles.text(old));
            next.put(name + ".crt", PemFiles.text(root.chain()));
            next.put(name + ".key", PemFiles.text(root.key()));
        }
        Path encryption = folder.pki().resolve(KubernetesServers.ENCRYPTION);
        String settings = Files.readString(encryption);
        if (ENCRYPTION_KEYS.matcher(settings).results().count() != 1) {
            throw refused(
                    encryption + " was edited, so its key cannot be rotated.",
                    "write its keys on one line: keys: [{name: NAME, secret: KEY}]");
        }
        previous.put(KubernetesServers.ENCRYPTION, settings);
        next.put(
                KubernetesServers.ENCRYPTION,
                "{name: key-%s, secret: \"%s\"}".formatted(id(secret), randomKey(random)));
        next.put(MESH_KEY, SigningKey.generate().encoded());
        return new KeyRotation(FORMAT, secret, RotationPhase.STAGED, true, previous, next);
    }

    /** Stores what {@link #export} returned on another control machine. It can be repeated. */
    public static void receive(ZoneFolder folder, byte[] exported) throws IOException {
        KeyRotation given = parse(exported)
                .orElseThrow(() -> refused(
                        "the input is not the whole output of 'statemesh zone rotate export'.",
                        "export the keys again"));
        try (Closeable _ = ControlLock.take(folder)) {
            ControlMachine.read(folder).requireFinishedOr(ControlRecord.Phase.ESTABLISHED);
            if (in(folder).filter(own -> own.id().equals(given.id())).isPresent()) {
                return;
            }
            if (unfinishedIn(folder)
                            .filter(own -> own.phase != RotationPhase.STAGED)
                            .isPresent()
                    || !Files.readString(folder.certificate(ZonePki.ZONE_CA))
                            .equals(given.previous.get(ZONE_CERTIFICATE))) {
                throw refused("the keys belong to another zone or another rotation.", "statemesh zone rotate status");
            }
            given.save(folder, RotationPhase.STAGED, true);
        }
    }

    /** A parser's message could quote a key. */
    private static Optional<KeyRotation> parse(byte[] exported) {
        try {
            return Optional.ofNullable(Json.tolerant().readValue(exported, KeyRotation.class))
                    .filter(given -> given.next.keySet().containsAll(ControlPki.SHARED_FILES));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    public String export() {
        return Json.tree(this).toString();
    }

    KeyRotation save(ZoneFolder folder, RotationPhase reached, boolean isConfirmed) throws IOException {
        boolean isOver = reached == RotationPhase.FINISHED;
        KeyRotation changed = new KeyRotation(
                format, secret, reached, isConfirmed, isOver ? Map.of() : previous, isOver ? Map.of() : next);
        JsonFile.write(file(folder), changed);
        return changed;
    }

    String id() {
        return id(secret);
    }

    /** Returns a value that only the holders of the new keys can compute. */
    String proof(String key, RotationPhase step) {
        return Sha256.of(Sha256.of(secret + " " + key + " " + step));
    }

    /** Returns the phase whose proof is stored under a key. */
    Optional<RotationPhase> proven(Map<String, String> data, String key) {
        return Stream.of(RotationPhase.values())
                .filter(step -> proof(key, step).equals(data.get(key)))
                .findFirst();
    }

    /** Returns the zone CAs of a phase in PEM format. */
    String trusted(RotationPhase step) {
        return text(files(step), ZONE_CERTIFICATE);
    }

    void writeFiles(ZoneFolder folder) {
        if (phase != RotationPhase.STAGED) {
            files(phase).forEach((name, text) -> PrivateFile.write(folder.pki().resolve(name), text));
        }
        if (phase == RotationPhase.RETIRING) {
            RegistryTokens.replaceSigningKey(folder, id());
        }
    }

    /** The first certificate of each file belongs to the key beside it. */
    private Map<String, String> files(RotationPhase step) {
        Map<String, String> files = new TreeMap<>();
        boolean retires = step == RotationPhase.RETIRING;
        for (String name : ControlPki.SHARED_PAIRS) {
            String old = retires ? "" : text(previous, name + ".crt");
            String added = text(next, name + ".crt");
            boolean usersTrustIt = name.equals(ZonePki.ZONE_CA) || name.equals(ZonePki.PUBLIC_CA);
            boolean signs = retires || (step == RotationPhase.ISSUING && !usersTrustIt);
            files.put(name + ".crt", signs ? added + old : old + added);
            if (signs) {
                files.put(name + ".key", text(next, name + ".key"));
            }
        }
        // The old key stays for reading. That grants no access, and one unreadable Secret would make all lists fail.
        String key = Matcher.quoteReplacement(text(next, KubernetesServers.ENCRYPTION));
        files.put(
                KubernetesServers.ENCRYPTION,
                ENCRYPTION_KEYS
                        .matcher(text(previous, KubernetesServers.ENCRYPTION))
                        .replaceFirst(
                                "keys: [" + (step == RotationPhase.TRUSTING ? "$1, " + key : key + ", $1") + "]"));
        if (retires) {
            files.put(MESH_KEY, text(next, MESH_KEY));
        }
        return files;
    }

    /** Returns the new zone CA once all API servers accept it. */
    public Optional<CertificateAuthority> issuer(Clock clock) {
        return issuerFrom(RotationPhase.ISSUING, clock);
    }

    /** Clients of only the local API server change first, which saves them a restart. The master also calls kubelets. */
    Optional<CertificateAuthority> issuerOf(ZoneIdentity identity, Clock clock) {
        if (identity.equals(ZoneIdentity.ADMIN)) {
            return issuer(clock);
        }
        boolean isLocalClient = identity.usage() == Usage.CLIENT
                && !identity.subject().organizations().contains(SystemNames.MASTERS_GROUP);
        return issuerFrom(isLocalClient ? RotationPhase.TRUSTING : RotationPhase.RETIRING, clock);
    }

    private Optional<CertificateAuthority> issuerFrom(RotationPhase first, Clock clock) {
        return phase.isBefore(first)
                ? Optional.empty()
                : Optional.of(CertificateAuthority.of(
                        Identity.parse(text(next, ZONE_CERTIFICATE), text(next, ZonePki.ZONE_CA + ".key"))
                                .orElseThrow(),
                        clock,
                        new SecureRandom()));
    }

    /** Makes a service restart when it must read the keys again. */
    Service marked(Service service) {
        RotationPhase step = phase == RotationPhase.FINISHED ? RotationPhase.RETIRING : phase;
        return phase == RotationPhase.STAGED
                ? service
                : service.withEnvironment(
                        "STATEMESH_ROTATION",
                        RESTARTED_IN_EACH_PHASE.contains(service.name()) ? id() + "-" + step : id());
    }

    static StateMeshException refused(String sentence, String... next) {
        return new StateMeshException(ClusterErrors.ROTATION_REFUSED, sentence, next);
    }

    private static String id(String secret) {
        return Sha256.of(secret).substring(0, 8);
    }

    private static String text(Map<String, String> files, String name) {
        return Objects.requireNonNull(files.get(name), name);
    }

    private static String randomKey(SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    private static Path file(ZoneFolder folder) {
        return folder.pki().resolve("shared/rotation.json");
    }

    @Override
    public String toString() {
        return "KeyRotation[" + id() + " " + phase + "]";
    }
}
