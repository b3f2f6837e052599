// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.stream.Stream;

/** Helpers for the packaging steps that rewrite JAR files. */
final class JarFiles {
    private JarFiles() {}

    static List<Path> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }

    /** The new entry keeps the date, because the product's version is a digest of its JAR files. */
    static JarEntry entryLike(JarEntry original) {
        JarEntry entry = new JarEntry(original.getName());
        entry.setTimeLocal(original.getTimeLocal());
        return entry;
    }
}
