// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.process.ProcessIdentity;
import net.statemesh.launcher.process.ProcessTable;
import net.statemesh.machine.FileTree;

/** Frees the uploads that the registry has deleted while a request still writes to them. Only its file descriptors lead to them. A request can also keep writing after another one has committed its upload. That corrupts the layer, so the layer is deleted first. */
public final class DeletedUploads implements Daemon.Turn {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(10);
    private static final String BLOB = "blobs/sha256/../[0-9a-f]{64}/data";
    private static final Pattern STORED = Pattern.compile(".*/" + BLOB);
    private static final Pattern DELETED =
            Pattern.compile(".*/(_uploads/[^/]+/data|aborted/[^/]+|" + BLOB + ") \\(deleted\\)");

    /** The registry writes only manifests in place, and accepts none above this size. */
    private static final long MAX_MANIFEST_BYTES = 4 << 20;

    private static final Logger LOG = Logger.getLogger(DeletedUploads.class.getName());

    private final Callable<Long> pid;
    private Optional<ProcessIdentity> registry = Optional.empty();

    DeletedUploads(Callable<Long> pid) {
        this.pid = pid;
    }

    /** {@code pid} returns the registry's PID, or 0. The caller must be allowed to trace that process. */
    public static Daemon start(Callable<Long> pid) {
        return Daemon.startOnPlatformThread("deleted-uploads", Set.of(IOException.class), new DeletedUploads(pid));
    }

    @Override
    public Duration take() throws Exception {
        if (registry.filter(ProcessTable::isAlive).isEmpty()) {
            registry = ProcessTable.identify(pid.call());
        }
        if (registry.isEmpty()) {
            return SEARCH_INTERVAL;
        }
        for (Path descriptor :
                FileTree.entries(Path.of("/proc/" + registry.get().pid() + "/fd"))) {
            try {
                deleteIfStillWritten(descriptor);
                truncateIfDeleted(descriptor);
            } catch (NoSuchFileException _) {
                // The registry has just closed it.
            }
        }
        return INTERVAL;
    }

    private static void deleteIfStillWritten(Path descriptor) throws IOException {
        Path target = Files.readSymbolicLink(descriptor);
        // The descriptor's number can be reused at any time, so each property is read on both sides of the other.
        if (STORED.matcher(target.toString()).matches()
                && isWritable(descriptor)
                && Files.size(target) > MAX_MANIFEST_BYTES
                && Files.isSameFile(descriptor, target)
                && isWritable(descriptor)) {
            Files.delete(target);
            LOG.warning("event=layer-deleted cause=written-after-commit file=" + target);
        }
    }

    private static boolean isWritable(Path descriptor) throws IOException {
        return Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                .contains(PosixFilePermission.OWNER_WRITE);
    }

    private static void truncateIfDeleted(Path descriptor) throws IOException {
        Path target = Files.readSymbolicLink(descriptor);
        if (DELETED.matcher(target.toString()).matches() && isWritable(descriptor)) {
            try (FileChannel file = FileChannel.open(descriptor, StandardOpenOption.WRITE)) {
                // The number may have been reused for a stored layer.
                if (Files.readSymbolicLink(descriptor).equals(target)) {
                    file.truncate(0);
                }
            }
        }
    }
}
