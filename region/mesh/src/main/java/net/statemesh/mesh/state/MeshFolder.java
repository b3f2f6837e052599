// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.state;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.membership.ZoneKey;

/** The files of the mesh on one machine. Each is replaced atomically, has mode 0600 and states its format version. */
public record MeshFolder(Path path) {
    /** The folder on an installed machine. */
    public static final Path DEFAULT = Path.of("/var/lib/statemesh/mesh");

    private static final int FORMAT = 1;
    private static final String CONFIG = "mesh.json";
    private static final String KEYS = "keys.json";
    private static final String MEMBERSHIP = "membership.json";
    private static final String ENDPOINTS = "endpoints.json";

    record Stored(int format, Object content) {}

    record Endpoints(Map<String, List<Endpoint>> members) {}

    /** Returns the key to enrol with, and generates it on the first call. */
    public WireGuardKey ensureKey() throws IOException {
        if (!Files.exists(path.resolve(KEYS))) {
            save(new Keyring(List.of(WireGuardSecret.generate()), Instant.now().getEpochSecond()));
        }
        return keyring().newest();
    }

    /**
     * Takes effect when the mesh starts. A different zone's membership and endpoints are discarded, because its
     * versions do not apply. The keys remain.
     */
    public void configure(MeshConfig config) throws IOException {
        if (read(CONFIG, MeshConfig.class)
                .filter(old -> !old.zoneKey().equals(config.zoneKey()))
                .isPresent()) {
            for (String file : List.of(MEMBERSHIP, ENDPOINTS)) {
                Files.deleteIfExists(path.resolve(file));
            }
        }
        write(CONFIG, config);
    }

    /** Pins the next key of the same zone. The membership stays, so that no tunnel is interrupted. */
    public void replaceZoneKey(ZoneKey key) throws IOException {
        MeshConfig old = config();
        write(
                CONFIG,
                new MeshConfig(
                        old.name(),
                        old.address(),
                        old.meshRange(),
                        old.podRange(),
                        key,
                        old.controlEndpoints(),
                        old.port()));
    }

    /** Returns the file that {@link #configure} writes. */
    public Path configFile() {
        return path.resolve(CONFIG);
    }

    /** Returns the file with the private keys, which is all that a backup needs. */
    public Path keyFile() {
        return path.resolve(KEYS);
    }

    public MeshConfig config() {
        return read(CONFIG, MeshConfig.class).orElseThrow(() -> unusable(CONFIG, "it does not exist"));
    }

    public Keyring keyring() {
        return read(KEYS, Keyring.class).orElseThrow(() -> unusable(KEYS, "it does not exist"));
    }

    public Membership membership() {
        return read(MEMBERSHIP, Membership.class).orElse(Membership.EMPTY);
    }

    /** Reads a copy of another machine's membership file. */
    public static Membership membershipIn(Path file) {
        MeshFolder folder = new MeshFolder(file.resolveSibling(""));
        String name = String.valueOf(file.getFileName());
        return folder.read(name, Membership.class).orElseThrow(() -> folder.unusable(name, "it does not exist"));
    }

    public Path membershipFile() {
        return path.resolve(MEMBERSHIP);
    }

    /** Returns where the peers were last known to be, by name. */
    public Map<String, List<Endpoint>> endpoints() {
        return read(ENDPOINTS, Endpoints.class).map(Endpoints::members).orElse(Map.of());
    }

    public void save(Keyring keyring) throws IOException {
        write(KEYS, keyring);
    }

    public void save(Membership membership) throws IOException {
        write(MEMBERSHIP, membership);
    }

    public void saveEndpoints(Map<String, List<Endpoint>> endpoints) throws IOException {
        write(ENDPOINTS, new Endpoints(endpoints));
    }

    private void write(String file, Object content) throws IOException {
        AtomicFile.write(path.resolve(file), MeshJson.write(new Stored(FORMAT, content)), AtomicFile.OWNER_ONLY);
    }

    private <T> Optional<T> read(String file, Class<T> type) {
        try {
            Stored stored = MeshJson.read(Files.readAllBytes(path.resolve(file)), Stored.class);
            if (stored.format != FORMAT) {
                throw unusable(file, "it has format " + stored.format + ", and this version reads format " + FORMAT);
            }
            return Optional.of(MeshJson.read(MeshJson.write(stored.content), type));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (AccessDeniedException e) {
            throw unusable(file, "only root may read it");
        } catch (IOException e) {
            // A parser's message can quote the file.
            throw unusable(file, file.equals(KEYS) ? "it is damaged" : String.valueOf(e.getMessage()));
        }
    }

    private StateMeshException unusable(String file, String reason) {
        String next = file.equals(CONFIG) || file.equals(KEYS)
                ? "restore the file, or join the zone again with a new invitation"
                : "remove the file; the mesh fetches its content from the zone again";
        return new StateMeshException(
                MeshErrors.BAD_FILE, path.resolve(file) + " cannot be used: " + reason + ".", next);
    }
}
