// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.machine.FileTree;

/**
 * Garbage-collects the files of a running docker-registry. Its own garbage-collect command requires that no push is
 * running, which a zone cannot guarantee.
 *
 * <p>This class moves unlinked blobs aside, waits, restores those that a push has linked meanwhile, and deletes the
 * rest. If a push still loses a blob, the registry rejects its manifest and {@link Registry} uploads the blob again.
 * The layout is that of distribution 2.8, {@code storage/paths.go}.
 */
public final class RegistryStorage {
    /** How long an unreferenced image is kept after its push. */
    static final Duration UNNAMED = Duration.ofDays(1);

    /** How long {@link #clear} waits. It exceeds the registry's delay between finding a blob and linking it. */
    public static final long SETTLE_MILLIS = 1_000;

    /** The folder and the file of a link or an upload. Without it, a project could store any number of empty ones. */
    static final long ENTRY_BYTES = 8 << 10;

    private static final String HASHES = "sha256";

    private final Path blobs;
    private final Path repositories;
    private final Path cleared;
    private final RegistryExchange.Pause pause;

    public RegistryStorage(Path root) {
        this(root, java.util.concurrent.TimeUnit.MILLISECONDS::sleep);
    }

    RegistryStorage(Path root, RegistryExchange.Pause pause) {
        Path version = root.resolve("docker/registry/v2");
        this.blobs = version.resolve("blobs").resolve(HASHES);
        this.repositories = version.resolve("repositories");
        this.cleared = root.resolve("cleared");
        this.pause = pause;
    }

    /** A set of image names, such as {@code web/shop@sha256:…} or {@code web/shop:tag}. */
    public interface Names {
        boolean contains(String name);
    }

    /**
     * Removes unused images, and then unreferenced blobs. It takes no lock, so calls must not overlap.
     *
     * @param needed images to keep, in addition to those with a tag other than {@code latest} or their short digest
     * @param released images that need not wait for {@link #UNNAMED} to pass, unless they were pushed again since
     *     {@code releasedAt}
     */
    public void clear(Names needed, Names released, Instant releasedAt, Instant now)
            throws IOException, InterruptedException {
        if (!Files.isDirectory(repositories)) {
            return;
        }
        settle();
        for (StoredRepository repository : repositories()) {
            repository.clear(needed, released, releasedAt, now.minus(UNNAMED));
        }
        Set<String> linked = linked();
        Files.createDirectories(cleared);
        for (Path pair : FileTree.entries(blobs)) {
            for (Path blob : FileTree.entries(pair)) {
                if (!linked.contains(String.valueOf(blob.getFileName()))) {
                    Files.move(blob, cleared.resolve(blob.getFileName()), StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
        pause.millis(SETTLE_MILLIS);
        settle();
    }

    /**
     * Removes the repositories of a deleted project, except the pause image's, so that a later project of the same name
     * does not inherit its images. The next {@link #clear} deletes their blobs.
     */
    public void removeProject(String project) throws IOException {
        for (StoredRepository repository : repositories(project)) {
            repository.remove();
        }
    }

    /** Unlinks a project's unneeded images from before that time. The next {@link #clear} deletes their blobs. */
    public void prune(String project, Names needed, Instant before) throws IOException {
        for (StoredRepository repository : repositories(project)) {
            repository.prune(needed, before);
        }
    }

    /** Returns the size of a project's images. A layer that several of them share counts once. */
    public long storedBytes(String project) throws IOException {
        Set<String> hashes = new HashSet<>();
        long bytes = 0;
        for (StoredRepository repository : repositories(project)) {
            Set<String> linked = repository.linked();
            hashes.addAll(linked);
            bytes += ENTRY_BYTES * (linked.size() + repository.tagCount());
        }
        for (String hash : hashes) {
            bytes += blobs.resolve(hash.substring(0, 2), hash, "data").toFile().length();
        }
        return bytes;
    }

    /** Returns the first components of all repository names. */
    public List<String> projects() throws IOException {
        return FileTree.entries(repositories).stream()
                .map(folder -> String.valueOf(folder.getFileName()))
                .toList();
    }

    List<StoredRepository> repositories(String project) throws IOException {
        List<StoredRepository> found = new ArrayList<>();
        collect(repositories.resolve(project), found);
        found.removeIf(each -> each.name().equals(project) || PauseImage.REFERENCE.startsWith(each.name() + ":"));
        return found;
    }

    /** Restores the blobs that were linked after they were moved aside, and deletes the rest. */
    private void settle() throws IOException {
        Set<String> linked = linked();
        for (Path blob : FileTree.entries(cleared)) {
            String hash = String.valueOf(blob.getFileName());
            Path place = blobs.resolve(hash.substring(0, 2)).resolve(hash);
            if (linked.contains(hash) && !Files.exists(place)) {
                Files.createDirectories(place.getParent());
                Files.move(blob, place, StandardCopyOption.ATOMIC_MOVE);
            } else {
                FileTree.remove(blob);
            }
        }
    }

    /** Returns the hashes of all linked blobs. */
    private Set<String> linked() throws IOException {
        Set<String> hashes = new HashSet<>();
        for (StoredRepository repository : repositories()) {
            hashes.addAll(repository.linked());
        }
        return hashes;
    }

    private List<StoredRepository> repositories() throws IOException {
        List<StoredRepository> found = new ArrayList<>();
        collect(repositories, found);
        return found;
    }

    /**
     * Does not enter the registry's own folders, such as {@code _uploads}, whose entries vanish while other images are
     * pushed.
     */
    private void collect(Path folder, List<StoredRepository> found) throws IOException {
        List<Path> entries = FileTree.entries(folder);
        if (entries.stream()
                .anyMatch(entry ->
                        entry.endsWith("_manifests") || entry.endsWith("_layers") || entry.endsWith("_uploads"))) {
            found.add(
                    new StoredRepository(folder, repositories.relativize(folder).toString(), this::manifest));
        }
        for (Path entry : entries) {
            if (!String.valueOf(entry.getFileName()).startsWith("_") && Files.isDirectory(entry)) {
                collect(entry, found);
            }
        }
    }

    /** Reads a manifest, or returns an empty object if it is missing. */
    private JsonNode manifest(String hash) throws IOException {
        Path file = blobs.resolve(hash.substring(0, 2)).resolve(hash).resolve("data");
        return RegistryExchange.json(Files.exists(file) ? Files.readAllBytes(file) : new byte[] {'{', '}'});
    }
}
