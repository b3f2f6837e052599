// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.images.ImageErrors;

/** The state of a root folder's files at one moment, without reserved paths, devices, sockets and pipes. */
public record Snapshot(RootFolder root, SortedMap<Path, FileState> files) {
    private static final int MAX_FILES = 500_000;
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final int MAX_PAUSES = 3_000;

    public static Snapshot of(RootFolder root) throws IOException {
        Snapshot snapshot = new Snapshot(root, new TreeMap<>());
        snapshot.scan(root.path());
        return snapshot;
    }

    /** Returns once the file system's coarse clock has moved on, so that every later change is noticed. */
    public void awaitLaterTime() throws IOException {
        long latest =
                files.values().stream().mapToLong(FileState::changedNanos).max().orElse(0);
        for (int pauses = 0; pauses < MAX_PAUSES; pauses++) {
            Path probe = Files.createTempFile(root.path(), ".clock", "");
            long now = FileState.of(probe).changedNanos();
            Files.delete(probe);
            if (now > latest) {
                return;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw new IOException("the node's clock does not advance");
    }

    /** What is new or changed since {@code before}, and the folders above it and above what was deleted. */
    SortedSet<Path> changedSince(Snapshot before) {
        SortedSet<Path> changed = new TreeSet<>();
        files.forEach((path, state) -> {
            if (!state.equals(before.files.get(path))) {
                addWithParents(path, changed);
            }
        });
        deletedSince(before).forEach(path -> addWithParents(Objects.requireNonNull(path.getParent()), changed));
        return changed;
    }

    /** Only the top of each deleted tree. */
    List<Path> deletedSince(Snapshot before) {
        return before.files.keySet().stream()
                .filter(path -> !files.containsKey(path) && isDirectory(Objects.requireNonNull(path.getParent())))
                .toList();
    }

    private boolean isDirectory(Path path) {
        FileState state = files.get(path);
        return path.equals(root.path()) || (state != null && state.isDirectory());
    }

    private void addWithParents(Path path, Set<Path> paths) {
        if (!path.equals(root.path()) && paths.add(path)) {
            addWithParents(Objects.requireNonNull(path.getParent()), paths);
        }
    }

    private void scan(Path folder) throws IOException {
        for (Path child : root.children(folder)) {
            FileState state = FileState.of(child);
            if (state.belongsInImage()) {
                files.put(child, state);
            }
            if (files.size() > MAX_FILES) {
                throw new StateMeshException(
                        ImageErrors.TOO_LARGE,
                        "The image has more than " + MAX_FILES + " files, which is the limit of a build in the zone.",
                        List.of("counted up to '" + root.nameOf(child) + "'"),
                        List.of("copy only what the application needs into a last stage"));
            }
            if (state.isDirectory()) {
                scan(child);
            }
        }
    }
}
