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
 * What package managers and compilers keep between builds: a folder for each of the last {@value KeptBuilds#MAX_APPLICATIONS}
 * applications. None is shared, so that the build of one cannot slip anything into that of another.
 */
record BuildCaches(Path root) {
    /** Makes the cache of an application, or finds it, and lets go of those that were not used for longest. */
    Path of(String repository) throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(root), PosixFilePermissions.fromString("rwx------"));
        Path cache = Files.createDirectories(root.toAbsolutePath().resolve(repository.replace('/', '_')));
        // builds run as another user; those of this machine do not get past the folder above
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
            new Buildah().unshared("rm", "-rf", folder.toString()); // its files are that other user's
        }
        return cache;
    }
}
