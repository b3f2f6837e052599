// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.existing;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.files.cache.Transfers;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.LruCache;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.s3.S3Failure;
import net.statemesh.s3.S3Folder;
import org.jspecify.annotations.Nullable;

/**
 * Maps the keys of a bucket to files and directories, with {@code /} as the separator. Lookups and listings normally
 * stay cached for a minute.
 */
final class ObjectTree {
    static final Duration CACHE_TIME = Duration.ofMinutes(1);
    static final Node ROOT = new Node("", 0, 0, "");

    private static final int NODE_BYTES = 500;

    /** An object, or a directory, whose key is empty or ends in a slash. */
    record Node(String key, long size, long modifiedNanos, String etag) {
        boolean isDirectory() {
            return key.isEmpty() || key.endsWith("/");
        }

        /** A replaced object gets another inode, so the kernel never mixes the pages of two versions. */
        long inode() {
            return key.isEmpty() ? Inode.ROOT : DirectoryEntry.positionOf(Bytes.of(toString()));
        }

        Bytes name() {
            String path = isDirectory() ? key.substring(0, key.length() - 1) : key;
            return Bytes.of(path.substring(path.lastIndexOf('/') + 1));
        }
    }

    /** The children of a directory by position. The result of a lookup has at most one. */
    private record Listing(NavigableMap<Long, Node> children, long fetchedNanos) {
        boolean isFresh() {
            return System.nanoTime() - fetchedNanos < CACHE_TIME.toNanos();
        }
    }

    private final ObjectStore store;
    private final Transfers transfers;
    private final long maxNodes;

    /** By the key of a directory, or by the path that was looked up. */
    private final LruCache<String, Listing> listings;

    ObjectTree(ObjectStore store, Transfers transfers, long memoryBytes) {
        this.store = store;
        this.transfers = transfers;
        maxNodes = memoryBytes / NODE_BYTES;
        listings = new LruCache<>(maxNodes + 1);
    }

    /** A listing in progress continues with the cached entries, however old they are. */
    NavigableMap<Long, Node> list(Node directory, boolean isContinued) {
        Listing cached = cached(directory.key());
        return cached != null && (isContinued || cached.isFresh())
                ? cached.children()
                : refresh(directory.key(), cached, () -> fetchAll(directory.key()));
    }

    Optional<Node> lookup(Node directory, Bytes name) {
        if (!Bytes.of(name.toString()).equals(name)) {
            return Optional.empty(); // Keys are UTF-8.
        }
        String path = directory.key() + name;
        Listing whole = cached(directory.key());
        Listing own = cached(path);
        Listing best = own == null || (whole != null && whole.fetchedNanos() - own.fetchedNanos() > 0) ? whole : own;
        return Optional.ofNullable(
                (best != null && best.isFresh() ? best.children() : refresh(path, best, () -> fetchOne(path)))
                        .get(DirectoryEntry.positionOf(name)));
    }

    /** Drops the cached results that name an object which has been replaced or deleted. */
    synchronized void forget(Node object) {
        long position = DirectoryEntry.positionOf(object.name());
        for (String key :
                List.of(object.key(), object.key().substring(0, object.key().lastIndexOf('/') + 1))) {
            Listing listing = listings.get(key);
            if (listing != null && object.equals(listing.children().get(position))) {
                listings.remove(key);
            }
        }
    }

    /** If the bucket is unreachable, an outdated result is used for another minute. */
    private NavigableMap<Long, Node> refresh(
            String key, @Nullable Listing outdated, Transfers.Transfer<NavigableMap<Long, Node>> fetch) {
        NavigableMap<Long, Node> children = transfers.await(transfers.start(() -> {
            try {
                return fetch.run();
            } catch (IOException e) {
                if (outdated == null || (e instanceof S3Failure failure && !failure.isTransient())) {
                    throw e;
                }
                return outdated.children();
            }
        }));
        synchronized (this) {
            listings.put(
                    key,
                    new Listing(children, System.nanoTime()),
                    key.isEmpty() || key.endsWith("/") ? children.size() + 1 : 1);
        }
        return children;
    }

    private synchronized @Nullable Listing cached(String key) {
        return listings.get(key);
    }

    private NavigableMap<Long, Node> fetchAll(String prefix) throws IOException {
        NavigableMap<Long, Node> children = new TreeMap<>();
        store.list(prefix, true, listed -> {
            if (isValid(listed.name())) {
                add(children, prefix, listed);
            }
            return children.size() <= maxNodes;
        });
        if (children.size() > maxNodes) {
            throw Errno.EFBIG.because("the folder '" + prefix + "' has more than " + maxNodes
                    + " entries; its objects can still be opened by name");
        }
        return children;
    }

    private NavigableMap<Long, Node> fetchOne(String path) throws IOException {
        NavigableMap<Long, Node> found = new TreeMap<>();
        store.list(path + "/", true, _ -> {
            add(found, path, new S3Folder.Listed("/", 0, Instant.EPOCH, ""));
            return false;
        });
        if (found.isEmpty()) {
            // An object sorts before all longer keys that start with its own.
            store.list(path, true, listed -> {
                if (listed.name().isEmpty()) {
                    add(found, path, listed);
                }
                return false;
            });
        }
        return found;
    }

    /** A folder hides an object of the same name. */
    private static void add(NavigableMap<Long, Node> children, String prefix, S3Folder.Listed listed) {
        Node node = new Node(
                prefix + listed.name(),
                listed.sizeBytes(),
                Inode.nanos(listed.modified().truncatedTo(ChronoUnit.SECONDS)),
                listed.etag());
        children.merge(DirectoryEntry.positionOf(node.name()), node, (one, other) -> one.isDirectory() ? one : other);
    }

    private static boolean isValid(String listed) {
        return DirectoryEntry.isValid(
                Bytes.of(listed.endsWith("/") ? listed.substring(0, listed.length() - 1) : listed));
    }
}
