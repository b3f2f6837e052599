// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.existing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.LruCache;

/**
 * Finds the object behind an inode number. A forgotten number fails with ESTALE, after which the kernel resolves the
 * path again. It cannot do so for an open file or directory, so open files and the first 50,000 directories are also
 * stored for the next daemon.
 */
final class KnownNodes {
    private static final int MAX_RECENT = 50_000;
    private static final int MAX_STORED_DIRECTORIES = 50_000;
    private static final String OPEN = "open-";

    private final Path folder;
    private final Path directoryLog;
    private final LruCache<Long, ObjectTree.Node> recent = new LruCache<>(MAX_RECENT);
    private final Map<Long, ObjectTree.Node> directories = new HashMap<>(Map.of(Inode.ROOT, ObjectTree.ROOT));
    private final Map<Long, ObjectTree.Node> byHandle = new HashMap<>();

    KnownNodes(Path folder) throws IOException {
        this.folder = folder;
        directoryLog = folder.resolve("directories");
        if (Files.exists(directoryLog)) {
            Stream.of(new String(Files.readAllBytes(directoryLog), UTF_8).split("\0", -1))
                    .filter(key -> key.endsWith("/"))
                    .map(key -> new ObjectTree.Node(key, 0, 0, ""))
                    .forEach(node -> directories.put(node.inode(), node));
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, OPEN + "*")) {
            for (Path file : files) {
                byte[] stored = Files.readAllBytes(file);
                if (stored.length > 0) {
                    byHandle.put(
                            Long.parseLong(file.getFileName().toString().substring(OPEN.length())),
                            Cbor.decode(new Bytes(stored), ObjectTree.Node.class));
                }
            }
        }
    }

    synchronized ObjectTree.Node get(long inode) {
        ObjectTree.Node node = directories.getOrDefault(inode, recent.get(inode));
        return node != null
                ? node
                : byHandle.values().stream()
                        .filter(open -> open.inode() == inode)
                        .findAny()
                        .orElseThrow(Errno.ESTALE::exception);
    }

    synchronized ObjectTree.Node ofHandle(long handle) {
        return Optional.ofNullable(byHandle.get(handle)).orElseThrow(Errno.ESTALE::exception);
    }

    synchronized void add(ObjectTree.Node node) {
        long inode = node.inode();
        recent.put(inode, node, 1);
        if (node.isDirectory() && directories.size() < MAX_STORED_DIRECTORIES && directories.put(inode, node) == null) {
            store(directoryLog, Bytes.of(node.key() + "\0"), StandardOpenOption.APPEND);
        }
    }

    synchronized void open(long handle, long inode) {
        ObjectTree.Node node = get(inode);
        store(folder.resolve(OPEN + handle), Cbor.encode(node), StandardOpenOption.WRITE);
        byHandle.put(handle, node);
    }

    synchronized void release(long handle) {
        byHandle.remove(handle);
        try {
            Files.deleteIfExists(folder.resolve(OPEN + handle));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void store(Path file, Bytes content, StandardOpenOption mode) {
        try {
            Files.write(file, content.array(), StandardOpenOption.CREATE, mode);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
