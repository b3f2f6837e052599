// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mounts of a node. Each is recorded only in a state folder and a cache folder. Thread-safe: a call for a mount
 * that is being changed gets ABORTED.
 */
final class PodMounts {
    private static final Logger LOG = LoggerFactory.getLogger(PodMounts.class);

    private final Path states;
    private final Path caches;
    private final int maxMounts;
    private final Mounter mounter;
    private final Set<Path> busy = ConcurrentHashMap.newKeySet();

    PodMounts(Path states, Path caches, int maxMounts, Mounter mounter) throws IOException {
        this.states = states;
        this.caches = caches;
        this.maxMounts = maxMounts;
        this.mounter = mounter;
        // A reboot clears the state folders, but not the caches.
        for (Path cache : entries(caches)) {
            if (Files.notExists(states.resolve(cache.getFileName()))) {
                removeTree(cache);
            }
        }
    }

    /** A running mount stays as it is, unless it was rejected. It then tries again with this request's keys. */
    void publish(Publication publication) throws IOException, StatusException {
        Path state = acquire(publication.target());
        try {
            if (Files.exists(state) && mounter.isRunning(state)) {
                if (mounter.rejection(state).isPresent()) {
                    mounter.start(state, cacheOf(state), publication);
                }
                return;
            }
            remove(state);
            reserve(state);
            try {
                Files.createDirectories(publication.target());
                mounter.start(state, privateFolder(cacheOf(state)), publication);
            } catch (IOException | RuntimeException e) {
                remove(state);
                throw e;
            }
            LOG.info("event=file-system-mounted pod={}/{} state={}", publication.project(), publication.pod(), state);
        } finally {
            busy.remove(state);
        }
    }

    /** The pod's containers have exited, and closing their files has uploaded what they wrote. */
    void unpublish(Path target) throws IOException, StatusException {
        Path state = acquire(target);
        try {
            remove(state);
            Files.deleteIfExists(target);
        } finally {
            busy.remove(state);
        }
    }

    /** Returns why the mount does not work, as a clause that follows "because". */
    Optional<String> failure(Path target) throws IOException, StatusException {
        Path state = stateOf(target);
        if (busy.contains(state)) {
            throw inProgress();
        }
        return Files.exists(state) && mounter.isRunning(state)
                ? mounter.rejection(state).map(cause -> "the pod cannot open the file system (" + cause + ")")
                : Optional.of("the process that held it has exited");
    }

    void removeAll() throws IOException {
        for (Path state : entries(states)) {
            remove(state);
        }
    }

    private synchronized void reserve(Path state) throws IOException, StatusException {
        if (entries(states).size() >= maxMounts) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the node already has " + maxMounts
                            + " mounts of file systems, which is its limit; use another node")
                    .asException();
        }
        privateFolder(state);
    }

    private void remove(Path state) throws IOException {
        if (Files.exists(state)) {
            mounter.abort(state);
            removeTree(cacheOf(state));
            removeTree(state);
        }
    }

    private Path acquire(Path target) throws IOException, StatusException {
        Path state = stateOf(target);
        if (!busy.add(state)) {
            throw inProgress();
        }
        return state;
    }

    /**
     * Callers can reach one target through different links. The target itself is not resolved, because that would
     * access the mount.
     */
    private Path stateOf(Path target) throws IOException {
        Path parent = Objects.requireNonNullElse(target.getParent(), target);
        Path real = Files.exists(parent) ? parent.toRealPath().resolve(parent.relativize(target)) : target;
        return states.resolve(
                UUID.nameUUIDFromBytes(real.toString().getBytes(UTF_8)).toString());
    }

    private Path cacheOf(Path state) {
        return caches.resolve(state.getFileName());
    }

    private static StatusException inProgress() {
        return Status.ABORTED
                .withDescription("another operation on the mount is in progress")
                .asException();
    }

    private static Path privateFolder(Path folder) throws IOException {
        return Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private static void removeTree(Path folder) throws IOException {
        if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : entries(folder)) {
                removeTree(entry);
            }
        }
        Files.deleteIfExists(folder);
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }
}
