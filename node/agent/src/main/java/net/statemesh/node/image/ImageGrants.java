// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.ImageView;

/**
 * Records which cached images the registries outside the zone have served to which projects. Each write drops the
 * images that have left the cache. Thread-safe.
 */
final class ImageGrants {
    private static final String FILE = "image-grants.json";
    private static final int VERSION = 1;

    /** {@code repository} has served the image {@code id} to a pod of {@code project}. */
    record Grant(String project, String repository, String id) {}

    private final Path file;
    private final Supplier<List<ImageView>> cache;
    private volatile Set<Grant> grants;

    /** A file that is missing, damaged or of another version counts as empty. */
    ImageGrants(Path folder, Supplier<List<ImageView>> cache) {
        this.file = folder.resolve(FILE);
        this.cache = cache;
        try {
            JsonNode stored = Files.exists(file) ? Json.treeOrMissing(Files.readAllBytes(file)) : Json.object();
            grants = stored.path("grants")
                    .valueStream()
                    .filter(_ -> stored.path("version").intValue() == VERSION)
                    .map(each -> new Grant(
                            each.path("project").asText(),
                            each.path("repository").asText(),
                            each.path("id").asText()))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean allows(String project, String id) {
        return grants.stream()
                .anyMatch(grant -> grant.project().equals(project) && grant.id().equals(id));
    }

    boolean hasServed(String repository, String id) {
        return grants.stream()
                .anyMatch(grant ->
                        grant.repository().equals(repository) && grant.id().equals(id));
    }

    synchronized void add(Collection<Grant> added) {
        if (grants.containsAll(added)) {
            return;
        }
        Set<String> cached = cache.get().stream().map(ImageView::id).collect(Collectors.toSet());
        Set<Grant> next = new HashSet<>(grants);
        next.removeIf(grant -> !cached.contains(grant.id()));
        next.addAll(added);
        try {
            AtomicFile.write(
                    file, Json.bytes(Json.tree(Map.of("version", VERSION, "grants", next))), AtomicFile.OWNER_ONLY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        grants = next;
    }
}
