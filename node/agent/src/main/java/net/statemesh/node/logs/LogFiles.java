// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.logs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.machine.FileTree;

/** Finds the files of one container's log: {@code 0.log}, and {@code 0.log.<time>} for rotated parts. */
public final class LogFiles {
    private LogFiles() {}

    /** Returns the existing rotated parts, oldest first, and then the current file. */
    public static List<Path> oldestFirst(Path log) {
        Path folder = folder(log);
        String prefix = log.getFileName() + ".";
        try {
            List<Path> rotated = FileTree.entries(folder).stream()
                    .filter(p -> p.getFileName().toString().startsWith(prefix))
                    .sorted(Comparator.comparing(p -> p.getFileName().toString()))
                    .toList();
            return Files.exists(log)
                    ? Stream.concat(rotated.stream(), Stream.of(log)).toList()
                    : rotated;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the part that follows {@code current}, which may have been rotated since it was opened, or empty if it is
     * the last. Removed parts are skipped.
     */
    static Optional<Path> after(Path log, LogFile current) throws IOException {
        if (current.isAt(log)) {
            return Optional.empty();
        }
        List<Path> parts = oldestFirst(log);
        for (int i = 0; i < parts.size(); i++) {
            if (current.isAt(parts.get(i))) {
                return i + 1 < parts.size() ? Optional.of(parts.get(i + 1)) : Optional.empty();
            }
        }
        return parts.stream().findFirst();
    }

    public static void remove(Path log) {
        oldestFirst(log).forEach(file -> {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    static Path folder(Path log) {
        return Optional.ofNullable(log.getParent()).orElseThrow();
    }
}
