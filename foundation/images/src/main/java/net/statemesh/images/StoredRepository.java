// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.machine.FileTree;

/** One repository as docker-registry stores it: links to manifests, tags and blobs. */
final class StoredRepository {
    private static final String LATEST = "latest";
    private static final int HASH_START = "sha256:".length();
    /** Earlier releases tagged images with this many characters of their digest. */
    private static final int SHORT_HASH_CHARS = 12;

    private final Path folder;
    private final String name;
    private final Path revisions;
    private final Path tags;
    private final Path layers;
    private final Manifests manifests;

    interface Manifests {
        JsonNode read(String hash) throws IOException;
    }

    StoredRepository(Path folder, String name, Manifests manifests) {
        this.folder = folder;
        this.name = name;
        this.revisions = folder.resolve("_manifests/revisions/sha256");
        this.tags = folder.resolve("_manifests/tags");
        this.layers = folder.resolve("_layers/sha256");
        this.manifests = manifests;
    }

    String name() {
        return name;
    }

    Path uploads() {
        return folder.resolve("_uploads");
    }

    int tagCount() throws IOException {
        return FileTree.entries(tags).size();
    }

    /** Unlinks the unneeded images and layers from before that time, whatever their tags. */
    void prune(RegistryStorage.Names needed, Instant before) throws IOException {
        clear(needed, _ -> false, before, before, false);
    }

    /** Unlinks every image. Repositories below this one stay. */
    void remove() throws IOException {
        for (Path links : List.of(tags, revisions, layers)) {
            FileTree.remove(links);
        }
    }

    Set<String> linked() throws IOException {
        Set<String> hashes = new HashSet<>();
        for (Path folder : List.of(revisions, layers)) {
            FileTree.entries(folder)
                    .forEach(link -> hashes.add(link.getFileName().toString()));
        }
        return hashes;
    }

    /**
     * Unlinks unneeded images and their layers.
     *
     * @param unnamedSince unreferenced content older than this is removed even if it was never released
     */
    void clear(RegistryStorage.Names needed, RegistryStorage.Names released, Instant releasedAt, Instant unnamedSince)
            throws IOException {
        clear(needed, released, releasedAt, unnamedSince, true);
    }

    private void clear(
            RegistryStorage.Names needed,
            RegistryStorage.Names released,
            Instant releasedAt,
            Instant unnamedSince,
            boolean keepsTags)
            throws IOException {
        Map<String, String> tagged = tagged();
        Set<String> kept = new HashSet<>();
        for (Path revision : FileTree.entries(revisions)) {
            String hash = revision.getFileName().toString();
            Instant pushed = date(revision);
            boolean isFree = (released.contains(name + "@sha256:" + hash) && pushed.isBefore(releasedAt))
                    || pushed.isBefore(unnamedSince);
            if (!isFree || isNeeded(hash, tagged, needed, keepsTags)) {
                keep(hash, kept);
            }
        }
        Set<String> gone = new HashSet<>();
        Instant lastGone = Instant.MIN;
        for (Path revision : FileTree.entries(revisions)) {
            String hash = revision.getFileName().toString();
            if (!kept.contains(hash)) {
                lastGone = date(revision).isAfter(lastGone) ? date(revision) : lastGone;
                keep(hash, gone);
                forget(hash, tagged);
                FileTree.remove(revision);
            }
        }
        for (Path layer : FileTree.entries(layers)) {
            String hash = layer.getFileName().toString();
            boolean isFree = (gone.contains(hash) && !date(layer).isAfter(lastGone))
                    || date(layer).isBefore(unnamedSince);
            if (isFree && !kept.contains(hash)) {
                FileTree.remove(layer);
            }
        }
    }

    private boolean isNeeded(String hash, Map<String, String> tagged, RegistryStorage.Names needed, boolean keepsTags) {
        return needed.contains(name + "@sha256:" + hash)
                || tagged.entrySet().stream()
                        .filter(tag -> tag.getValue().equals(hash))
                        .map(Map.Entry::getKey)
                        .anyMatch(
                                tag -> (keepsTags && isGivenByAPerson(tag, hash)) || needed.contains(name + ":" + tag));
    }

    private static boolean isGivenByAPerson(String tag, String hash) {
        return !tag.equals(LATEST) && !tag.equals(hash.substring(0, SHORT_HASH_CHARS));
    }

    /** Collects a manifest's hash and, recursively, all hashes that it references. */
    private void keep(String hash, Set<String> hashes) throws IOException {
        if (!hashes.add(hash)) {
            return;
        }
        JsonNode manifest = manifests.read(hash);
        add(manifest.path("config"), hashes);
        manifest.path("layers").forEach(layer -> add(layer, hashes));
        for (JsonNode other : manifest.path("manifests")) {
            keep(hash(other), hashes);
        }
    }

    private static void add(JsonNode descriptor, Set<String> hashes) {
        if (descriptor.hasNonNull("digest")) {
            hashes.add(hash(descriptor));
        }
    }

    private static String hash(JsonNode descriptor) {
        return new Digest(descriptor.path("digest").asText()).value().substring(HASH_START);
    }

    /** Returns the manifest hashes by tag. */
    private Map<String, String> tagged() throws IOException {
        Map<String, String> tagged = new HashMap<>();
        for (Path tag : FileTree.entries(tags)) {
            Path current = tag.resolve("current/link");
            if (Files.exists(current)) {
                tagged.put(
                        tag.getFileName().toString(),
                        new Digest(Files.readString(current).strip()).value().substring(HASH_START));
            }
        }
        return tagged;
    }

    private void forget(String hash, Map<String, String> tagged) throws IOException {
        for (Map.Entry<String, String> tag : tagged.entrySet()) {
            Path folder = tags.resolve(tag.getKey());
            FileTree.remove(
                    tag.getValue().equals(hash)
                            ? folder
                            : folder.resolve("index/sha256").resolve(hash));
        }
    }

    /** When it was pushed last. During a push, the registry creates the folder before the file in it. */
    private static Instant date(Path link) throws IOException {
        Path file = link.resolve("link");
        return Files.getLastModifiedTime(Files.exists(file) ? file : link).toInstant();
    }
}
