// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.ImageView;
import org.jspecify.annotations.Nullable;

/** Records which repositories have served which cached images. Each write drops the images that have left the cache. Thread-safe. */
final class VerifiedImages {
    private static final String FILE = "verified-images.json";
    private static final int VERSION = 1;
    private static final String ACCEPTS_CACHE = "acceptsCache";

    private record Key(String repository, String id) {}

    private final Path file;
    private final Supplier<List<ImageView>> cache;
    private @Nullable Map<Key, List<String>> layers;

    VerifiedImages(Path folder, Supplier<List<ImageView>> cache) {
        file = folder.resolve(FILE);
        this.cache = cache;
    }

    /** The first reader replaces this request with the images that are cached then. An existing record stays. */
    static void acceptCache(Path folder) throws IOException {
        Path file = Files.createDirectories(folder).resolve(FILE);
        if (Files.notExists(file)) {
            ObjectNode request = Json.object().put("version", VERSION).put(ACCEPTS_CACHE, true);
            AtomicFile.write(file, Json.bytes(request), AtomicFile.OWNER_ONLY);
        }
    }

    /** Returns the repository as containerd spells it. */
    static String repositoryOf(String reference) {
        ImageName name = ImageName.of(reference);
        return (name.registry() + "/" + name.path())
                .replaceFirst("^index\\.docker\\.io/", "docker.io/")
                .replaceFirst("^docker\\.io/(?=[^/]*$)", "docker.io/library/");
    }

    synchronized boolean has(String repository, String id) throws IOException {
        return loaded().containsKey(new Key(repository, id));
    }

    synchronized Set<String> layersOf(String repository) throws IOException {
        return loaded().entrySet().stream()
                .filter(entry -> entry.getKey().repository().equals(repository))
                .flatMap(entry -> entry.getValue().stream())
                .collect(Collectors.toSet());
    }

    synchronized void add(String repository, CachedImage image) throws IOException {
        Set<String> cached = cache.get().stream().map(ImageView::id).collect(Collectors.toSet());
        Map<Key, List<String>> next = new HashMap<>(loaded());
        next.keySet().removeIf(key -> !cached.contains(key.id()));
        next.put(new Key(repository, image.id()), image.layers());
        layers = write(next);
    }

    private Map<Key, List<String>> loaded() throws IOException {
        if (layers == null) {
            JsonNode stored = read();
            layers = stored.path(ACCEPTS_CACHE).booleanValue() ? write(ofEarlierRelease()) : entriesOf(stored);
        }
        return layers;
    }

    /** These images keep their names, so that their containers can restart without a registry. */
    private Map<Key, List<String>> ofEarlierRelease() {
        Map<Key, List<String>> all = new HashMap<>();
        for (ImageView image : cache.get()) {
            Stream.concat(image.tags().stream(), image.digests().stream())
                    .forEach(name -> all.put(new Key(repositoryOf(name), image.id()), List.of()));
        }
        return all;
    }

    /** A file that is missing, damaged or of another version counts as empty. */
    private JsonNode read() throws IOException {
        JsonNode stored = Files.exists(file) ? Json.treeOrMissing(Files.readAllBytes(file)) : Json.object();
        return stored.path("version").intValue() == VERSION ? stored : Json.object();
    }

    private static Map<Key, List<String>> entriesOf(JsonNode stored) {
        Map<Key, List<String>> all = new HashMap<>();
        for (JsonNode entry : stored.path("images")) {
            all.put(
                    new Key(entry.path("repository").asText(), entry.path("id").asText()),
                    entry.path("layers").valueStream().map(JsonNode::asText).toList());
        }
        return all;
    }

    private Map<Key, List<String>> write(Map<Key, List<String>> all) throws IOException {
        ObjectNode json = Json.object().put("version", VERSION);
        all.forEach((key, chain) -> chain.forEach(json.withArrayProperty("images")
                .addObject()
                .put("repository", key.repository())
                .put("id", key.id())
                .putArray("layers")::add));
        AtomicFile.write(file, Json.bytes(json), AtomicFile.OWNER_ONLY);
        return all;
    }
}
