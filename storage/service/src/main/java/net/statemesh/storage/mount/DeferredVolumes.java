// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.machine.AtomicFile;
import net.statemesh.storage.wire.Json;
import org.jspecify.annotations.Nullable;

/**
 * The disks of migratable virtual machines, whose mount waits for NodePublishVolume because only that call names the
 * pod. A kubelet does not repeat NodeStageVolume, so each one has a file that the next process reads. Callers validate
 * ids and serialize each volume's changes.
 */
final class DeferredVolumes {
    private static final String SUFFIX = ".deferred";

    /**
     * @param standby where a standby folder is published in place of the volume, or null
     * @param standbyFlags the {@link BindOptions} of that publication; null in the files of earlier releases
     */
    record Entry(
            String key,
            Path point,
            @Nullable Path standby,
            @Nullable Set<String> standbyFlags) {
        Entry withStandby(Path target, BindOptions options) {
            return new Entry(key, point, target, options.flags());
        }

        Entry withoutStandby() {
            return new Entry(key, point, null, null);
        }

        BindOptions standbyOptions() {
            return new BindOptions(new TreeSet<>(standbyFlags == null ? Set.of() : standbyFlags));
        }

        @Override
        public String toString() {
            return "deferred at " + point;
        }
    }

    private final Path folder;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /** @param folder in memory, because the files hold keys */
    DeferredVolumes(Path folder) throws IOException {
        this.folder = folder;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path file : files) {
                entries.put(
                        file.getFileName().toString().replace(SUFFIX, ""),
                        Json.read(Files.readAllBytes(file), Entry.class));
            }
        }
    }

    Map<String, Entry> all() {
        return Map.copyOf(entries);
    }

    Optional<Entry> find(String id) {
        return Optional.ofNullable(entries.get(id));
    }

    /** Returns the entry of a volume whose standby folder is published at the target. */
    Optional<Entry> standingBy(String id, Path target) {
        return find(id).filter(entry -> target.equals(entry.standby));
    }

    void put(String id, Entry entry) throws IOException {
        AtomicFile.replace(folder.resolve(id + SUFFIX), Json.bytes(entry), AtomicFile.OWNER_ONLY);
        entries.put(id, entry);
    }

    void remove(String id) throws IOException {
        Files.deleteIfExists(folder.resolve(id + SUFFIX));
        entries.remove(id);
    }
}
