// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.machine.FileTree;
import net.statemesh.node.cri.ImageLayers;

/**
 * What containerd could use for a pull without asking the registry.
 *
 * @param digests of blobs and of unpacked layers
 * @param hasPackedLayers whether a layer, or a part of one, is stored as a blob, whose diff ID is unknown
 */
record CacheContents(Set<String> digests, boolean hasPackedLayers) {
    /** Reads in the order in which a layer moves through containerd, so that none is missed. */
    static CacheContents read(Path root, ImageLayers snapshots) throws IOException {
        Path store = root.resolve("io.containerd.content.v1.content");
        boolean hasPackedLayers = !entries(store.resolve("ingest")).isEmpty();
        Set<String> digests = new HashSet<>();
        for (Path algorithm : entries(store.resolve("blobs"))) {
            for (Path blob : entries(algorithm)) {
                digests.add(algorithm.getFileName() + ":" + blob.getFileName());
                hasPackedLayers = hasPackedLayers || mayBeLayer(blob);
            }
        }
        digests.addAll(snapshots.parents().keySet());
        return new CacheContents(digests, hasPackedLayers);
    }

    /** Returns whether any part of the image, other than the verified layers, can have come from here. */
    boolean mayHaveSupplied(CachedImage image, List<String> verified) {
        return digests.contains(image.id())
                || image.layers().stream()
                        .anyMatch(layer -> !verified.contains(layer) && (hasPackedLayers || digests.contains(layer)));
    }

    /** Manifests and configurations are JSON objects. */
    private static boolean mayBeLayer(Path blob) throws IOException {
        try (InputStream content = Files.newInputStream(blob)) {
            return content.read() != '{';
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static List<Path> entries(Path folder) throws IOException {
        return Files.notExists(folder) ? List.of() : FileTree.entries(folder);
    }
}
