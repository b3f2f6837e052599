// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a package and compiler cache folder for each of the last {@value KeptBuilds#MAX_APPLICATIONS} applications.
 * Caches are not shared, so one build cannot poison another.
 */
record BuildCaches(Path root) {
    /** Returns an application's cache, creating it if necessary, and evicts the least recently used ones. */
    Path of(String repository) throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(root), PosixFilePermissions.fromString("rwx------"));
        Path cache = Files.createDirectories(root.toAbsolutePath().resolve(repository.replace('/', '_')));
        // Builds run as another user. The parent folder keeps local users out.
        Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.setLastModifiedTime(cache, FileTime.from(Instant.now()));
        List<Path> unused;
        try (Stream<Path> all = Files.list(root.toAbsolutePath())) {
            unused = all.sorted(
                            Comparator.comparingLong(folder -> -folder.toFile().lastModified()))
                    .skip(KeptBuilds.MAX_APPLICATIONS)
                    .toList();
        }
        for (Path folder : unused) {
            new Buildah().unshared("rm", "-rf", folder.toString()); // the build's user owns the files
        }
        return cache;
    }
}
