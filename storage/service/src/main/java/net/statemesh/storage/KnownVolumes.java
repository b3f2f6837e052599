// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.AtomicFile;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.wire.Json;

/**
 * Stores the catalog's entries for this node's volumes, where control machines vote. If they lose the catalog, the node
 * keeps those volumes and offers the entries for recovery. A backup of the catalog would not do, because it could name
 * an outdated replica as being in sync. Only the report thread uses it.
 */
final class KnownVolumes {
    /** @param foundedAtMillis identifies the catalog that the entry came from */
    record Entry(long foundedAtMillis, VolumeState state) {}

    record Content(List<Entry> volumes) {}

    private final Path file;
    private List<Entry> entries;
    private Map<String, VolumeState> unrecovered;

    KnownVolumes(Path folder) throws IOException {
        file = folder.resolve("volumes.json");
        entries = Files.exists(file)
                ? Json.read(Files.readAllBytes(file), Content.class).volumes()
                : List.of();
        unrecovered = Map.of();
    }

    /**
     * Takes the response to this node's report. A volume that is missing from the catalog that once had it was deleted
     * or moved.
     */
    void learn(View view) throws IOException {
        List<Entry> lost = entries.stream()
                .filter(entry -> entry.foundedAtMillis != view.foundedAtMillis()
                        && view.find(entry.state.id()).isEmpty())
                .toList();
        List<Entry> next = Stream.concat(
                        lost.stream(), view.volumes().stream().map(state -> new Entry(view.foundedAtMillis(), state)))
                .toList();
        if (!next.equals(entries)) {
            AtomicFile.replace(file, Json.bytes(new Content(next)), AtomicFile.OWNER_ONLY);
            entries = next;
        }
        unrecovered = lost.stream().collect(Collectors.toUnmodifiableMap(entry -> entry.state.id(), Entry::state));
    }

    /** Returns the entries from lost catalogs, by volume. */
    Map<String, VolumeState> unrecovered() {
        return unrecovered;
    }
}
