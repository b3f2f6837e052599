// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.machine.FileTree;
import net.statemesh.validator.store.RocksStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes periodic snapshots of the store shortly after an epoch begins, from which new nodes can start. It keeps the
 * latest two. A failure is only logged.
 */
public final class Snapshots {
    /** Relative to the node's folder. */
    static final String FOLDER = "snapshots";

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    private static final int KEPT = 2;
    private static final Pattern NAME = Pattern.compile("epoch-\\d+");
    /** Matches what RocksDB leaves of an interrupted snapshot, which keeps the store's old files on disk. */
    private static final Pattern UNFINISHED = Pattern.compile("epoch-\\d+\\.tmp");

    private final RocksStore store;
    private final Path folder;
    private final int everyEpochs;
    private int lastEpoch;

    /** An {@code everyEpochs} of 0 disables snapshots. */
    Snapshots(RocksStore store, Path folder, int everyEpochs, int epoch) {
        this.store = store;
        this.folder = folder;
        this.everyEpochs = everyEpochs;
        lastEpoch = epoch;
    }

    /**
     * Starts a snapshot in the background if a due epoch has begun. The core thread calls it about every 100 ms, so a
     * shorter epoch can be missed.
     */
    void look(int epoch) {
        if (epoch != lastEpoch && everyEpochs > 0 && epoch % everyEpochs == 0) {
            Thread.ofVirtual().name("chain-snapshot").start(() -> make(epoch));
        }
        lastEpoch = epoch;
    }

    private synchronized void make(int epoch) {
        try {
            Files.createDirectories(folder);
            Path copy = folder.resolve("epoch-" + epoch);
            if (!Files.exists(copy)) {
                store.copyTo(copy);
                LOG.info("event=snapshot-made folder={}", copy);
            }
            removeOld();
        } catch (IOException e) {
            LOG.warn("event=snapshot-failed epoch={}", epoch, e);
        }
    }

    /**
     * Renames the snapshots from this epoch on after a rollback. They hold discarded blocks, so they must neither seed
     * new nodes nor displace newer snapshots.
     */
    public static void setAsideFrom(Path nodeFolder, int epoch) throws IOException {
        for (Path copy : named(nodeFolder.resolve(FOLDER), NAME)) {
            if (epochOf(copy) >= epoch) {
                Path aside = copy.resolveSibling("undone-" + copy.getFileName());
                FileTree.remove(aside);
                Files.move(copy, aside);
            }
        }
    }

    private static int epochOf(Path copy) {
        return Integer.parseInt(copy.getFileName().toString().substring("epoch-".length()));
    }

    private void removeOld() throws IOException {
        List<Path> copies = new ArrayList<>(named(folder, NAME));
        copies.sort(Comparator.comparingInt(Snapshots::epochOf).reversed());
        for (Path old : copies.subList(Math.min(KEPT, copies.size()), copies.size())) {
            FileTree.remove(old);
        }
        for (Path unfinished : named(folder, UNFINISHED)) {
            FileTree.remove(unfinished);
        }
    }

    private static List<Path> named(Path folder, Pattern name) throws IOException {
        return FileTree.entries(folder).stream()
                .filter(each -> name.matcher(each.getFileName().toString()).matches())
                .toList();
    }
}
