// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the routes, so that a restarted router can serve while the API server is unavailable. It keeps a snapshot
 * and a journal of later changes, so a save costs only as much as the change. The snapshot is rewritten when the
 * journal outgrows it or most routes have changed.
 *
 * <p>{@link #restore} runs before the watches start. Saves block and are periodic, so a crash loses the latest changes.
 */
public final class RouteStore {
    private static final Logger LOG = LoggerFactory.getLogger(RouteStore.class);
    private static final long SMALL_JOURNAL_BYTES = 1 << 20;

    private final Path file;
    private final RouteJournal journal;
    private final LiveRoutes routes;
    private long savedChanges;
    private long wholeBytes;
    private boolean wantsWhole;

    /** {@code file} is the snapshot, and the journal is stored beside it. */
    public RouteStore(Path file, LiveRoutes routes) {
        this.file = file;
        this.journal = new RouteJournal(file.resolveSibling(file.getFileName() + ".journal"));
        this.routes = routes;
    }

    /** Loads the saved routes. A damaged file is logged, and replaced by the next save. */
    public synchronized void restore() {
        if (!Files.exists(file)) {
            wantsWhole = true;
            return;
        }
        try {
            apply(Json.standard().readValue(file.toFile(), SavedRoutes.class));
            wholeBytes = Files.size(file);
            for (SavedRoutes change : journal.read()) {
                apply(change);
            }
            LOG.info(
                    "event=routes-restored hosts={} file={}",
                    routes.get().table().size(),
                    file);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("event=routes-not-restored file={} cause=\"{}\"", file, e.toString());
            wantsWhole = true;
        }
        routes.takeUnsaved();
        savedChanges = routes.changes();
    }

    private void apply(SavedRoutes saved) {
        routes.apply(saved.zone(), saved.applications(), saved.removed());
    }

    /** Whether {@link #save} would write. */
    public synchronized boolean isStale() {
        return routes.changes() != savedChanges;
    }

    /** Writes changed routes. A failure is only logged. */
    public synchronized void save() {
        long changes = routes.changes();
        if (changes == savedChanges) {
            return;
        }
        boolean whole = wantsWhole
                || routes.isMostlyUnsaved()
                || journal.sizeBytes() > Math.max(wholeBytes, SMALL_JOURNAL_BYTES);
        // If this write fails, the taken changes are lost, so the next save must be a snapshot.
        wantsWhole = true;
        try {
            if (whole) {
                saveWhole();
            } else {
                journal.append(routes.takeUnsaved());
            }
            wantsWhole = false;
            savedChanges = changes;
        } catch (IOException e) {
            LOG.error("event=routes-not-saved file={} cause=\"{}\"", file, e.toString());
        }
    }

    /**
     * Writes the snapshot, then clears the journal. After a crash in between, the old journal is replayed over the
     * snapshot, which can restore older routes until the next sync.
     */
    private void saveWhole() throws IOException {
        byte[] bytes = Json.standard().writeValueAsBytes(routes.saved());
        AtomicFile.write(file, bytes, AtomicFile.OWNER_ONLY);
        wholeBytes = bytes.length;
        journal.clear();
    }
}
