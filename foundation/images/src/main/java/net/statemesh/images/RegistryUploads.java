// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import net.statemesh.machine.FileTree;

/**
 * Measures and aborts the uploads of a running docker-registry, which has no size limit. The registry keeps writing to a
 * deleted file, so an aborted upload is moved to where it cannot be committed, and truncated whenever it has grown.
 */
public final class RegistryUploads {
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    /** How long the empty file of an aborted upload is watched after its last write. */
    private static final Duration WATCHED = Duration.ofDays(7);

    private final RegistryStorage storage;
    private final Path aborted;

    public RegistryUploads(Path root) {
        storage = new RegistryStorage(root);
        aborted = root.resolve("aborted");
    }

    /** Aborts the project's abandoned uploads, and returns the size of the others. */
    public long pendingBytes(String project, Instant now) throws IOException {
        long bytes = 0;
        for (StoredRepository repository : storage.repositories(project)) {
            for (Path upload : uploads(repository)) {
                File data = upload.resolve("data").toFile();
                long writtenMillis =
                        Math.max(data.lastModified(), upload.toFile().lastModified());
                if (writtenMillis < now.minus(MAX_IDLE).toEpochMilli()) {
                    abort(project, upload);
                } else {
                    bytes += RegistryStorage.ENTRY_BYTES + data.length();
                }
            }
        }
        return bytes;
    }

    /** Aborts the project's uploads. A file takes the place of their folder, so that issued tokens start no new ones. */
    public void block(String project) throws IOException {
        abortAll(project);
        for (StoredRepository repository : storage.repositories(project)) {
            try {
                if (!Files.isRegularFile(repository.uploads())) {
                    Files.deleteIfExists(repository.uploads());
                    Files.createFile(repository.uploads());
                }
            } catch (DirectoryNotEmptyException | FileAlreadyExistsException _) {
                // An upload has just begun, and the next call aborts it.
            }
        }
    }

    public void abortAll(String project) throws IOException {
        for (StoredRepository repository : storage.repositories(project)) {
            for (Path upload : uploads(repository)) {
                abort(project, upload);
            }
        }
    }

    public void unblock(String project) throws IOException {
        for (StoredRepository repository : storage.repositories(project)) {
            if (Files.isRegularFile(repository.uploads())) {
                Files.delete(repository.uploads());
            }
        }
    }

    /** Frees what aborted uploads have written, and returns the projects that had any. */
    public Set<String> truncateAborted(Instant now) throws IOException {
        Set<String> projects = new HashSet<>();
        for (Path file : FileTree.entries(aborted)) {
            if (Files.size(file) > 0) {
                Files.write(file, new byte[0]);
                projects.add(String.valueOf(file.getFileName()).replaceFirst("@.*", ""));
            } else if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(WATCHED))) {
                Files.delete(file);
            }
        }
        return projects;
    }

    private void abort(String project, Path upload) throws IOException {
        Files.createDirectories(aborted);
        try {
            Files.move(upload.resolve("data"), aborted.resolve(project + "@" + UUID.randomUUID()));
        } catch (NoSuchFileException _) {
            // The registry has just committed it.
        }
        FileTree.remove(upload);
    }

    private static List<Path> uploads(StoredRepository repository) throws IOException {
        return Files.isDirectory(repository.uploads()) ? FileTree.entries(repository.uploads()) : List.of();
    }
}
