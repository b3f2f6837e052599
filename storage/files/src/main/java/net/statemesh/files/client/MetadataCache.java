// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.LruCache;
import org.jspecify.annotations.Nullable;

/**
 * What a mount knows about inodes, names and extents. It learns only from {@link Fact}s, in the order of the
 * connection. Null is a miss.
 */
final class MetadataCache {
    private static final int NODE_BYTES = 500;
    private static final int ENTRY_BYTES = 200;
    private static final int PAGE = 64;

    private final class Node {
        @Nullable
        Inode inode;

        /** By position, including names that are known not to exist. */
        final NavigableMap<Long, DirectoryEntry> entries = new TreeMap<>();

        /** Up to this position, a name without an entry does not exist. */
        long listed = DirectoryEntry.START;

        ExtentMap extents = new ExtentMap();

        /** Whether the kernel has dropped its pages since another mount last changed the content. */
        boolean arePagesCurrent;

        /** Gets a new, unique value whenever the content is forgotten. */
        long epoch = ++lastEpoch;

        void forgetContent() {
            extents = new ExtentMap();
            arePagesCurrent = false;
            epoch = ++lastEpoch;
        }

        long weight() {
            long xattrs = inode == null
                    ? 0
                    : inode.target().length()
                            + inode.xattrs().stream()
                                    .mapToLong(
                                            xattr -> ENTRY_BYTES + xattr.value().length())
                                    .sum();
            return NODE_BYTES + xattrs + (long) entries.size() * ENTRY_BYTES + extents.weight();
        }
    }

    private final LruCache<Long, Node> nodes;
    private long lastEpoch;

    MetadataCache(long maxBytes) {
        nodes = new LruCache<>(maxBytes);
    }

    /** Facts about another mount's change update only what is cached. */
    synchronized void apply(List<Fact> facts, boolean isForeign) {
        // Nothing is evicted until all facts are applied, because a listing is complete only together with its entries.
        Map<Long, Node> touched = new LinkedHashMap<>();
        for (Fact fact : facts) {
            Node node = fact.subject() == 0
                    ? null
                    : touched.computeIfAbsent(fact.subject(), id -> {
                        Node cached = nodes.get(id);
                        return cached == null && !isForeign ? new Node() : cached;
                    });
            if (node != null) {
                apply(node, fact, isForeign);
            }
        }
        touched.forEach((id, node) -> nodes.put(id, node, node.weight()));
    }

    private static void apply(Node node, Fact fact, boolean isForeign) {
        if (fact instanceof Fact.Attributes(Inode inode)) {
            if (isForeign && (node.inode == null || node.inode.dataVersion() != inode.dataVersion())) {
                node.forgetContent();
            }
            node.inode = inode;
        } else if (fact instanceof Fact.Named named) {
            long position = DirectoryEntry.positionOf(named.entry().name());
            if (named.entry().exists() || position > node.listed) {
                node.entries.put(position, named.entry());
            } else {
                node.entries.remove(position);
            }
        } else if (fact instanceof Fact.Listed listed && listed.after() <= node.listed) {
            node.listed = Math.max(node.listed, listed.last());
        } else if (fact instanceof Fact.Mapped mapped) {
            mapped.extents().forEach(node.extents::overlay);
        }
    }

    synchronized void clear() {
        nodes.clear();
    }

    /** Forgets the content of a file, whose objects may have been compacted and collected. */
    synchronized void dropContent(long inode) {
        Node node = nodes.get(inode);
        if (node != null) {
            node.forgetContent();
        }
    }

    synchronized @Nullable Inode inode(long id) {
        Node node = nodes.get(id);
        return node == null ? null : node.inode;
    }

    synchronized @Nullable DirectoryEntry entry(long parent, Bytes name) {
        Node node = nodes.get(parent);
        if (node == null) {
            return null;
        }
        long position = DirectoryEntry.positionOf(name);
        DirectoryEntry entry = node.entries.get(position);
        if (entry == null) {
            return position <= node.listed ? DirectoryEntry.absent(name) : null;
        }
        return entry.name().equals(name) ? entry : null;
    }

    /** Returns the next entries of a directory, which are none only at its end. */
    synchronized @Nullable List<DirectoryEntry> entries(long inode, long after) {
        Node node = nodes.get(inode);
        if (node == null || after >= node.listed) {
            return null;
        }
        List<DirectoryEntry> page = node.entries.subMap(after, false, node.listed, true).values().stream()
                .filter(DirectoryEntry::exists)
                .limit(PAGE)
                .toList();
        return page.isEmpty() && node.listed != Long.MAX_VALUE ? null : page;
    }

    /** Like {@link ExtentMap#known}, so a miss is empty. */
    synchronized List<Extent> extents(long inode, long from, long to) {
        Node node = nodes.get(inode);
        return node == null ? List.of() : node.extents.known(from, to);
    }

    synchronized boolean arePagesCurrent(long inode) {
        Node node = nodes.get(inode);
        return node != null && node.arePagesCurrent;
    }

    /**
     * Returns what to run after the kernel has dropped the file's pages. It records that they are current, unless the
     * content has changed again since this call.
     */
    synchronized Runnable beforeDroppingPages(long inode) {
        Node node = nodes.get(inode);
        long seen = node == null ? 0 : node.epoch;
        return () -> confirmPages(inode, seen);
    }

    private synchronized void confirmPages(long inode, long seen) {
        Node node = nodes.get(inode);
        if (node != null && node.epoch == seen) {
            node.arePagesCurrent = true;
        }
    }
}
