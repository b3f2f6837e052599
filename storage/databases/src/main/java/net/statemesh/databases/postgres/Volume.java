// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.databases.engine.Capacity;
import net.statemesh.databases.postgres.plan.Space;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FileTree;

/**
 * The folders on the volume. Creating, restoring and upgrading a database all fill a draft, and commit it by renaming it
 * to its major version. After a crash, the highest version is the database.
 */
final class Volume {
    private final Path root;
    private final Function<Path, Space> measure;

    /** No server may be running. */
    Volume(Path data, Function<Path, Space> measure) throws IOException {
        this.measure = measure;
        root = data.toAbsolutePath().resolve("postgres");
        AtomicFile.makeFolder(root);
        AtomicFile.removeDrafts(root);
        FileTree.remove(draft());
        FileTree.remove(testCopy());
        for (int major : Programs.numberedFolders(root)) {
            // In a new container, another process may have the recorded ID.
            Files.deleteIfExists(cluster(major).resolve("postmaster.pid"));
        }
    }

    Path file(String name) {
        return root.resolve(name);
    }

    Path draft() {
        return file("draft");
    }

    Path testCopy() {
        return file("test-restore");
    }

    Path cluster(int major) {
        return file(Integer.toString(major));
    }

    Optional<Integer> major() throws IOException {
        return Programs.numberedFolders(root).stream().max(Comparator.naturalOrder());
    }

    /** Syncs the whole file system once, because a sync of each file would wait for the replicas a thousand times. */
    void commit(int major) throws IOException, InterruptedException {
        Programs.run(Programs.isolated(List.of("sync", "-f", root.toString())), Programs.LONG);
        Files.move(draft(), cluster(major), StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.sync(root);
    }

    void removeVersionsBefore(int major) throws IOException {
        for (int other : Programs.numberedFolders(root)) {
            if (other < major) {
                FileTree.remove(cluster(other));
            }
        }
    }

    Optional<String> read(String name) throws IOException {
        try {
            return Optional.of(Files.readString(file(name)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    void write(String name, String text) throws IOException {
        AtomicFile.replace(file(name), text.getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
    }

    static Space spaceOf(Path folder) {
        Capacity capacity = Capacity.of(folder);
        return new Space(capacity.totalBytes(), capacity.freeBytes());
    }

    Space space() throws IOException {
        Space space = measure.apply(root);
        if (space.totalBytes() == 0) {
            throw new IOException("The database's volume is not accessible.");
        }
        return space;
    }

    void releaseReserve() throws IOException {
        Files.deleteIfExists(file("reserve"));
    }

    boolean hasReserve() {
        return file("reserve").toFile().length() >= Space.RESERVE_BYTES;
    }

    /** Allocates the reserve without writing it, so that no data has to reach the replicas. */
    void allocateReserve() throws IOException, InterruptedException {
        Path reserve = file("reserve");
        Programs.run(
                Programs.isolated(List.of("fallocate", "-l", Long.toString(Space.RESERVE_BYTES), reserve.toString())),
                Programs.SHORT);
        // The reserve is needed after a power loss, which would discard an unsynced allocation.
        AtomicFile.sync(reserve);
    }
}
